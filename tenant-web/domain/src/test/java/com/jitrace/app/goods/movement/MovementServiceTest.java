package com.jitrace.app.goods.movement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MovementServiceTest {
    private static final MovementService MOVEMENTS = TestApplication.running().the(MovementService.class);

    @Test
    void aCheckNamesTheRefusalsAndWritesNothing() {
        TestChannel wine = TestChannel.of("Checked wine");
        SellGoodsCommand sale = new SellGoodsCommand(wine.items(0, 1), TestChannel.LYON);

        assertThat(wine.asBrand(() -> MOVEMENTS.check(sale))).isEmpty();
        TestChannel.certified(wine.asBrand(() -> MOVEMENTS.record(sale)));

        assertThat(wine.asBrand(() -> MOVEMENTS.check(sale)))
                .extracting(MovementRefusal::code)
                .containsExactly("capture.sold");
    }

    @Test
    void eachCommandNeedsItsOwnRoles() {
        TestChannel wine = TestChannel.of("Unreleased wine");

        assertThatThrownBy(() -> wine.asShop(
                        () -> MOVEMENTS.record(new ReleaseGoodsCommand(wine.items(60, 61), Optional.empty()))))
                .isInstanceOf(AccessDeniedException.class);
    }
}
