package com.jitrace.app.supply.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.TracingMode;
import java.util.List;
import org.junit.jupiter.api.Test;

class BillOfMaterialViewTest {
    private static final BillOfMaterialView.Line WHEEL =
            new BillOfMaterialView.Line(new ProductId("w"), 4, TracingMode.PIECE);
    private static final BillOfMaterialView.Line OIL =
            new BillOfMaterialView.Line(new ProductId("o"), 5, TracingMode.NONE);

    @Test
    void nothingIsShownUnlessSomebodySaysSo() {
        assertThat(bill(WHEEL, OIL).showsParts()).isFalse();
        assertThat(bill(WHEEL.shown(true), OIL).showsParts()).isTrue();
        assertThat(bill(WHEEL.shown(true).shown(false)).showsParts()).isFalse();
    }

    @Test
    void whatIsFollowedByNothingCannotBeShown() {
        assertThat(bill(WHEEL.shown(true), OIL).fault()).isEmpty();
        assertThat(bill(WHEEL, OIL.shown(true)).fault()).contains("assembly.bill-shown");
    }

    private static BillOfMaterialView bill(BillOfMaterialView.Line... lines) {
        return new BillOfMaterialView(new ProductId("car"), 0, List.of(lines));
    }
}
