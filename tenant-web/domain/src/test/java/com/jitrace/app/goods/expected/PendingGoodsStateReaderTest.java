package com.jitrace.app.goods.expected;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PendingGoodsStateReaderTest {
    private final TestApplication application = TestApplication.running();
    private final MovementService movementService = application.the(MovementService.class);
    private final TestChannel channel = TestChannel.of("Expected");

    @Test
    void aNeighbourWhoseSaleIsPendingHasLeftTheCase() {
        TestChannel.certified(channel.asBrand(() -> movementService.record(
                new PackGoodsCommand(channel.items(0, 9), Optional.empty(), Optional.empty(), Optional.empty()))));
        channel.asBrand(() -> movementService.record(new SellGoodsCommand(channel.items(0, 0), TestChannel.LYON)));
        List<BatchItems> rest = List.of(new BatchItems(channel.ref(), IndexRanges.of(1, 9)));
        PendingGoodsStateReader.Wanted wanted = new PendingGoodsStateReader.Wanted(rest, List.of(), true);

        PendingGoodsState goods = application
                .the(Databases.class)
                .readOnly(
                        channel.brand().id(),
                        () -> application.the(PendingGoodsStateReader.class).read(wanted));
        application.settle();

        assertThat(goods.contents(goods.states(rest).getFirst().value().unit())).isEqualTo(rest);
    }
}
