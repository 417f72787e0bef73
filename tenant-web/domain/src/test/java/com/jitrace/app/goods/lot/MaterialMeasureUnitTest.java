package com.jitrace.app.goods.lot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaterialMeasureUnitTest {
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
                "PIECE|1.5万个|15000",
                "KILOGRAM|2公斤|2 kg",
                "GRAM|３ 斤|1500 g",
                "KILOGRAM|1.250|1.25 kg",
                "GRAM|1.250 kg|1250 g",
                "GRAM|1.125 g|1.125 g",
                "KILOGRAM|1.234,5|1234.5 kg",
                "PIECE|5.000|refused",
                "GRAM|25.000 g|refused",
                "KILOGRAM|25.000 g|refused",
                "KILOGRAM|35.5 g|refused",
                "GRAM|1,500|refused",
                "GRAM|2 l|refused",
                "GRAM|-1|refused",
                "GRAM|999999999999 kg|refused",
                "PIECE|1.5|refused",
                "PIECE|2 g|refused"
            })
    void anAmountIsReadExactlyOrNotAtAll(MaterialMeasureUnit unit, String typed, String expected) {
        assertThat(unit.read(typed).map(unit::written).orElse("refused")).isEqualTo(expected);
    }
}
