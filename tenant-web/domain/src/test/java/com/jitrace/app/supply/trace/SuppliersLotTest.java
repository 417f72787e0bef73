package com.jitrace.app.supply.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestWorks;
import com.jitrace.app.text.ItemNumberRange;
import org.junit.jupiter.api.Test;

class SuppliersLotTest {
    @Test
    void aLotHasItsOwnPiecesAndNotTheirNeighboursInTheShipment() {
        TestWorks works = new TestWorks(10);
        works.register(0, 2, "L-1", TestWorks.GOOD);
        works.register(3, 4, "L-2", TestWorks.GOOD);
        works.register(5, 6, "L-2", TestWorks.GOOD);
        works.register(7, 9, "L-3", TestWorks.GOOD);
        works.ship(0, 9);
        assertThat(works.admin(TraceService.class, traceService -> traceService.find("L-2"))
                        .orElseThrow()
                        .items())
                .containsExactly(new ItemNumberRange(works.ref, 3, 6));
    }
}
