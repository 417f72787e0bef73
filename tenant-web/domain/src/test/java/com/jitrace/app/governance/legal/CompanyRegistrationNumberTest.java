package com.jitrace.app.governance.legal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompanyRegistrationNumberTest {
    private static final String CODE = "91350200MA2YJ1XR9G";

    @ParameterizedTest
    @ValueSource(strings = {CODE, "91350200776049653A", "913502000728319549", "HRB 12345 B", "CHE-123.456.789", ""})
    void aCreditCodeWithItsCheckCharacterAndNumbersOfOtherRegistersPass(String number) {
        assertThat(CompanyRegistrationNumber.tidy(number)).isEqualTo(number);
        assertThat(CompanyRegistrationNumber.fault(number)).isEmpty();
    }

    @Test
    void eachWrongCharacterOfACreditCodeIsNoticed() {
        for (int at = 0; at < CODE.length(); at++) {
            String mistyped = CODE.substring(0, at) + "7" + CODE.substring(at + 1);
            assertThat(CompanyRegistrationNumber.fault(mistyped)).as(mistyped).contains("registration.check-bad");
        }
        assertThat(CompanyRegistrationNumber.fault("91350200MA2YJIXR9G")).contains("registration.check-bad");
    }

    @Test
    void aCreditCodeIsReadHoweverItWasTyped() {
        assertThat(CompanyRegistrationNumber.tidy(" ９１350200 ma2yj1xr9-g ")).isEqualTo(CODE);
    }

    @Test
    void markupAndLongTextsAreNoNumbers() {
        assertThat(CompanyRegistrationNumber.fault("<b>1</b>")).contains("registration.bad");
        assertThat(CompanyRegistrationNumber.fault("1".repeat(41))).contains("registration.bad");
    }
}
