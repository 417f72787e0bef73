package com.jitrace.app.goods.unit;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShippedUnitLabelCopierTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String SSCC = Sscc.withCheck("40614141000000077").value();

    @Test
    void theAddresseeLearnsTheLabelThoughNothingReachedItWithTheDecision() {
        TestChannel wine = TestChannel.of("Labelled wine");
        Databases databases = APPLICATION.the(Databases.class);

        MovementService movementService = APPLICATION.the(MovementService.class);
        wine.asBrand(() -> movementService.record(
                new PackGoodsCommand(wine.items(0, 5), Optional.empty(), Optional.of(SSCC), Optional.empty())));
        APPLICATION.settle();
        wine.asBrand(() -> movementService.record(new ShipGoodsCommand(
                new GoodsSelection.OfUnit(SSCC), wine.shop().party(wine.brand()), Optional.empty())));
        // what a crash right after the commit leaves
        TestSessions.inTransaction(wine.shop().id(), session -> {
            Sql.of("DELETE FROM unit_label WHERE sscc = ?", SSCC).execute(session);
            return true;
        });

        APPLICATION.settle();

        Optional<String> unit = databases.inTransaction(
                wine.shop().id(),
                () -> APPLICATION.the(UnitLabelRepository.class).unit(SSCC));
        assertThat(unit).isPresent();
    }
}
