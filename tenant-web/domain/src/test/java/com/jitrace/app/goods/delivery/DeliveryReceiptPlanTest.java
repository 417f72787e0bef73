package com.jitrace.app.goods.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.delivery.DeliveryReceiptPlan.Coming;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.ItemNumberRange;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryReceiptPlanTest {
    private static final List<Coming> COMING =
            List.of(coming(0, 9, ""), coming(10, 15, "case1"), coming(16, 21, "case2"));

    /** The chain does not allow taking a piece out of a unit that is under way. */
    @Test
    void aPieceOfAUnitBringsTheWholeUnitIn() {
        DeliveryReceiptPlan arrival = DeliveryReceiptPlan.of(COMING, ItemSet.of(new BatchRef("7F3KQ"), 8, 14));
        assertThat(arrival.loose().stretches()).containsExactly(coming(8, 9, "").pieces());
        assertThat(arrival.units()).containsExactly("case1");
        assertThat(arrival.inUnits().stretches())
                .containsExactly(coming(10, 15, "").pieces());
    }

    @Test
    void aUnitOfWhichNothingCameStaysUnderWay() {
        DeliveryReceiptPlan arrival = DeliveryReceiptPlan.of(COMING, ItemSet.of(new BatchRef("7F3KQ"), 0, 9));
        assertThat(arrival.units()).isEmpty();
        assertThat(arrival.inUnits().isEmpty()).isTrue();
    }

    private static Coming coming(int first, int last, String unit) {
        return new Coming(new ItemNumberRange(new BatchRef("7F3KQ"), first, last), unit);
    }
}
