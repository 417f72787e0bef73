package com.jitrace.app.goods.movement;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.goods.movement.command.CorrectRecordCommand;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A correction is recorded only for the goods that it takes back. */
class CorrectionPlannerTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final TestChannel wine = TestChannel.of("Corrected wine");

    @Test
    void itemsThatWereReceivedAreNamedAndStay() {
        long shipment = ship(wine.items(0, 5));
        wine.receive(wine.items(2, 3));

        RecordingResult.Waiting partly =
                (RecordingResult.Waiting) record(new CorrectRecordCommand(shipment, Optional.empty()));

        assertThat(partly.items()).isEqualTo(4);
        assertThat(partly.leftOut()).containsExactly(ItemRangeOrUnit.items(new BatchRef(wine.ref()), 2, 3));
        assertThat(acts(0)).containsExactly("release", "ship", "correct");
        assertThat(acts(2)).containsExactly("release", "ship", "receive");
        assertThat(record(new CorrectRecordCommand(shipment, Optional.empty())).toString())
                .as("a second time")
                .contains("capture.moved-on");
    }

    @Test
    void aCaseIsTakenBackUntilItIsReceived() {
        record(new PackGoodsCommand(wine.items(0, 5), Optional.empty(), Optional.empty(), Optional.empty()));
        assertThat(((RecordingResult.Waiting)
                                record(new CorrectRecordCommand(ship(wine.items(0, 5)), Optional.empty())))
                        .items())
                .isEqualTo(6);

        long shipment = ship(wine.items(0, 5));
        wine.receive(wine.items(0, 5));

        assertThat(record(new CorrectRecordCommand(shipment, Optional.empty())).toString())
                .contains("capture.moved-on");
    }

    private long ship(GoodsSelection goods) {
        return ((RecordingResult.Waiting)
                        record(new ShipGoodsCommand(goods, wine.shop().party(wine.brand()), Optional.empty())))
                .outboxIds()
                .getFirst();
    }

    private RecordingResult record(MovementCommand command) {
        RecordingResult recorded =
                wine.asBrand(() -> APPLICATION.the(MovementService.class).record(command));
        APPLICATION.settle();
        return recorded;
    }

    private List<String> acts(int index) {
        return APPLICATION.the(VerdictService.class).verify(wine.code(index)).journey().stream()
                .map(step -> step.event().act())
                .toList();
    }
}
