package com.jitrace.app.goods.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GtinTest {
    @Test
    void aGtinIsReadAsSpreadsheetsWriteNumbers() {
        for (String cell :
                List.of("9,506,000,880,112", "9.506.000.880.112,00", "9’506’000’880’112", "9506000880112.0")) {
            assertThat(Gtin.read(cell)).as(cell).contains(new Gtin("09506000880112"));
        }
        assertThat(Gtin.read("9,506,000,880.112")).isEmpty();
    }

    @Test
    void aGtinIsUnderItsOwnersPrefixWhateverItsIndicator() {
        assertThat(Gtin.read("9506000134352").orElseThrow().isUnder("1234567 9506000"))
                .isTrue();
        assertThat(new Gtin("19506000134359").isUnder("9506000")).isTrue();
        assertThat(Gtin.read("9506000134352").orElseThrow().isUnder("9506001")).isFalse();
        assertThat(Gtin.read("9506000134352").orElseThrow().isUnder("")).isFalse();
        assertThat(Gtin.read("614141123452").orElseThrow().isUnder("0614141")).isTrue();
        assertThat(Gtin.read("614141123452").orElseThrow().isUnder("614141")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "04252614,00042100005264",
        "01234565,00012345000065",
        "01234531,00012300000451",
        "01234543,00012340000053",
        "96385074,00000096385074"
    })
    void eightDigitsThatBeginWithZeroAreAUpcE(String typed, String gtin) {
        assertThat(Gtin.read(typed)).contains(new Gtin(gtin));
    }
}
