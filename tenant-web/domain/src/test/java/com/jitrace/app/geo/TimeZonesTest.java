package com.jitrace.app.geo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeZonesTest {
    @ParameterizedTest
    @CsvSource({
        "CN-SC, 2027-01-01",
        "CN-XJ, 2027-01-01",
        "DE-HH, 2026-12-31",
        "US-CA, 2026-12-31",
        "NZ-AUK, 2027-01-01",
        "'', 2026-12-31",
        "ZZ-1, 2026-12-31"
    })
    void aDayIsThatOfItsPlace(String region, LocalDate day) {
        assertThat(TimeZones.day(Instant.parse("2026-12-31T16:30:00Z").toEpochMilli(), region))
                .isEqualTo(day);
    }

    @ParameterizedTest
    @CsvSource({
        "US-CA, -08:00",
        "US-NY, -05:00",
        "US-HI, -10:00",
        "AU-WA, +08:00",
        "AU-NSW, +11:00",
        "IN-KA, +05:30",
        "ES-CN, Z",
        "ES-MD, +01:00"
    })
    void aWideCountryHasSeveralZones(String region, String offsetInJanuary) {
        assertThat(TimeZones.of(region).getRules().getOffset(Instant.parse("2027-01-15T00:00:00Z")))
                .hasToString(offsetInJanuary);
    }
}
