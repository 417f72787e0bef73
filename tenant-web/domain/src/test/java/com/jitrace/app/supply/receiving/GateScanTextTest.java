package com.jitrace.app.supply.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.unit.Sscc;
import org.junit.jupiter.api.Test;

class GateScanTextTest {
    private static final String CODE = Code.withCheck("7F3KQ00000000000001").value();

    @Test
    void everyWayAScannerReadsACodeIsTheSameCode() {
        for (String seen : new String[] {
            CODE,
            "  " + CODE.toLowerCase(java.util.Locale.ROOT) + " ",
            "https://id.example/01/09506000149271/21/" + CODE,
            "https://id.example/c/" + CODE + "?x=1",
            "]d2\u001d010950600014927121" + CODE,
            "010950600014927121" + CODE + "\u001d10LOT7",
            "(01)09506000149271(21)" + CODE
        }) {
            assertThat(GateScanText.of(seen).found()).as(seen).contains(new Code(CODE));
        }
    }

    @Test
    void nothingAndNonsenseAreTwoThings() {
        assertThat(GateScanText.of(" \t")).isEqualTo(new GateScanText.Nothing());
        assertThat(GateScanText.of(CODE.substring(1))).isEqualTo(new GateScanText.Mistyped());
        assertThat(GateScanText.of("5901234123457")).isEqualTo(new GateScanText.Mistyped());
    }

    @Test
    void everyWayAScannerReadsAUnitsLabelIsTheSameNumber() {
        String sscc = "340123450000007016";
        for (String seen : new String[] {
            " " + sscc,
            "]C100" + sscc,
            "]C1\u001d00" + sscc + "02095060001492713750",
            "]d2\u001d00" + sscc,
            "https://id.example/00/" + sscc + "?x=1",
            "(00)" + sscc,
            "00" + sscc
        }) {
            assertThat(Sscc.read(GateScanText.label(seen)).map(Sscc::value))
                    .as(seen)
                    .contains(sscc);
        }
    }

    @Test
    void whatIsKeptOfAScanCanBePrinted() {
        assertThat(GateScanJudge.legible("]d2\u001d01\u0007x\ud800")).isEqualTo("]d2 01 x");
        assertThat(GateScanJudge.legible("😀".repeat(300))).hasSize(GateScan.SEEN_CHARACTERS_MAX);
    }
}
