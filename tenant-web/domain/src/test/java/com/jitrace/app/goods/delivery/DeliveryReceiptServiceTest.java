package com.jitrace.app.goods.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeliveryReceiptServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final TestChannel wine = TestChannel.of("Wine on a short pallet");

    @Test
    void aCaseThatIsNotOnItsPalletIsReportedAsMissing() {
        List<String> cases = List.of(pack(wine.items(0, 1)), pack(wine.items(2, 3)), pack(wine.items(4, 5)));
        pack(new GoodsSelection.Codes(cases));
        wine.ship(wine.items(0, 5));
        DeliveryReceiptService.Count count =
                new DeliveryReceiptService.Count(cases.subList(0, 2), List.of(), List.of(), false);

        DeliveryReceiptService.Received received = (DeliveryReceiptService.Received) wine.asShop(
                () -> APPLICATION.the(DeliveryReceiptService.class).receive(count, Optional.of(TestChannel.HAMBURG)));
        APPLICATION.settle();

        assertThat(received.reported()).isEqualTo(2);
    }

    private String pack(GoodsSelection contents) {
        RecordingResult packed = wine.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new PackGoodsCommand(contents, Optional.empty(), Optional.empty(), Optional.empty())));
        TestChannel.certified(packed);
        return ((RecordingResult.Waiting) packed).unit().orElseThrow().label();
    }
}
