package com.jitrace.app.goods.unit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SsccTest {
    @Test
    void theCheckDigitIsChecked() {
        assertThat(Sscc.read("395060000000000016")).isPresent();
        assertThat(Sscc.read("395060000000000015")).isEmpty();
        assertThat(Sscc.read("395060000000000026")).isEmpty();
    }

    @Test
    void theApplicationIdentifierAndBlanksAreLeftOut() {
        assertThat(Sscc.read("(00) 3950 6000 0000 0000 16")).map(Sscc::value).contains("395060000000000016");
        assertThat(Sscc.read("00395060000000000016")).map(Sscc::value).contains("395060000000000016");
        assertThat(Sscc.read("12345")).isEmpty();
        assertThat(Sscc.read("")).isEmpty();
    }

    @Test
    void aLinkToAUnitIsItsNumber() {
        assertThat(Sscc.read("https://id.gs1.org/00/395060000000000016")).isPresent();
        assertThat(Sscc.read("https://moulin.example/pack/00/395060000000000016?linkType=all"))
                .isPresent();
        assertThat(Sscc.read("https://moulin.example/01/00395060000000/21/16")).isEmpty();
    }

    @Test
    void aNumberWithAWrongCheckDigitIsStillMeantAsOne() {
        assertThat(Sscc.isMeant("(00)395060000000000015")).isTrue();
        assertThat(Sscc.isMeant("39506000000000001")).isFalse();
        assertThat(Sscc.withCheck("39506000000000001").value()).isEqualTo("395060000000000016");
    }
}
