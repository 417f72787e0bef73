package com.jitrace.app.goods.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.PackGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReceivingGoodsTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final TestChannel wine = TestChannel.of("Wine on a short pallet");

    @Test
    void aCaseThatIsNotOnItsPalletIsReportedAsMissing() {
        List<String> cases = List.of(pack(wine.items(0, 1)), pack(wine.items(2, 3)), pack(wine.items(4, 5)));
        pack(new Selection.Codes(cases));
        wine.ship(wine.items(0, 5));
        ReceivingGoods.Count count = new ReceivingGoods.Count(cases.subList(0, 2), List.of(), List.of(), false);

        ReceivingGoods.Received received = (ReceivingGoods.Received) wine.asShop(
                () -> APPLICATION.the(ReceivingGoods.class).receive(count, Optional.of(TestChannel.HAMBURG)));
        APPLICATION.settle();

        assertThat(received.reported()).isEqualTo(2);
    }

    private String pack(Selection contents) {
        Recorded packed = wine.asBrand(() -> APPLICATION
                .the(RecordingMovements.class)
                .record(new PackGoods(contents, Optional.empty(), Optional.empty(), Optional.empty())));
        TestChannel.certified(packed);
        return ((Recorded.Waiting) packed).unit().orElseThrow().label();
    }
}
