package com.jitrace.app.goods.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.delivery.DeliveryComparison.Scan;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryComparisonTest {
    @Test
    void whatIsMissingTooMuchOrUnknownIsTold() {
        DeliveryComparison comparison = DeliveryComparison.of(
                ItemSet.of(new BatchRef("7F3KQ"), 0, 9),
                List.of(piece(3), piece(3), piece(12), piece(12), new Scan("hello", ItemSet.NONE)),
                List.of());
        assertThat(comparison.count()).isEqualTo(1);
        assertThat(comparison.surplus().count()).isEqualTo(1);
        assertThat(comparison.differences())
                .extracting(one -> one.kind() + " " + one.items())
                .containsExactly("MISSING 3", "MISSING 6", "SURPLUS 1", "UNKNOWN 1");
        assertThat(comparison.differences().get(1).subject()).isEqualTo("7F3KQ 4-9");
    }

    @Test
    void aCompleteDeliveryHasNoDifference() {
        DeliveryComparison comparison =
                DeliveryComparison.of(ItemSet.of(new BatchRef("7F3KQ"), 0, 1), List.of(piece(1), piece(0)), List.of());
        assertThat(comparison.count()).isEqualTo(2);
        assertThat(comparison.differences()).isEmpty();
    }

    /** A user scans every piece first and then names the damaged ones; these are neither good nor missing. */
    @Test
    void whatIsDamagedCameAndIsNotGood() {
        DeliveryComparison comparison = DeliveryComparison.of(
                ItemSet.of(new BatchRef("7F3KQ"), 0, 5),
                List.of(new Scan("case", ItemSet.of(new BatchRef("7F3KQ"), 0, 3))),
                List.of(piece(2), piece(4)));
        assertThat(comparison.there().stretches())
                .extracting(one -> one.first() + "-" + one.last())
                .containsExactly("0-1", "3-3");
        assertThat(comparison.differences())
                .extracting(one -> one.kind() + " " + one.subject())
                .containsExactly("MISSING 7F3KQ 5-5", "DAMAGED 7F3KQ 2-2", "DAMAGED 7F3KQ 4-4");
    }

    private static Scan piece(int index) {
        return new Scan("code " + index, ItemSet.of(new BatchRef("7F3KQ"), index, index));
    }
}
