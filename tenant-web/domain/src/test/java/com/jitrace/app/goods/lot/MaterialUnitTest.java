package com.jitrace.app.goods.lot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaterialUnitTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GRAM|35,5|35.5 g",
                "GRAM|0,250 kg|250 g",
                "KILOGRAM|35g|0.035 kg",
                "MILLILITRE|1.5 L|1500 ml",
                "SQUARE_METRE|2 m2|2 m²",
                "PIECE|8|8",
                "KILOGRAM|35.5 g|refused",
                "GRAM|1,500|refused",
                "GRAM|2 l|refused",
                "GRAM|-1|refused",
                "GRAM|999999999999 kg|refused",
                "PIECE|1.5|refused",
                "PIECE|2 g|refused"
            })
    void anAmountIsReadExactlyOrNotAtAll(MaterialUnit unit, String typed, String expected) {
        assertThat(unit.read(typed).map(unit::written).orElse("refused")).isEqualTo(expected);
    }
}
