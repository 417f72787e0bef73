package com.jitrace.app.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WrittenValuesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "12,5|[12.5]",
                "−,5|[-0.5]",
                "1.234,5|[1234.5]",
                "1 234|[1234]",
                "1,234|[1.234, 1234]",
                "0,125|[0.125]",
                "1,234,5|[]",
                "12 ml|[]",
                "1E999999999|[]"
            })
    void aNumberHasAllItsMeanings(String typed, String meanings) {
        assertThat(NumberParser.meanings(typed)).hasToString(meanings);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2026-12-18T14:00:00.5+05:30|[2026-12-18T08:30:00.500Z]",
                "2026-12-18T14:00Z|[2026-12-18T14:00:00Z]",
                "2026/12/18 14:00 UTC|[2026-12-18T14:00:00Z]",
                "Dec 18, 2026 12:05 AM|[2026-12-17T16:05:00Z]",
                "3. März 2026, 14:00 Uhr|[2026-03-03T06:00:00Z]",
                "20261218|[2026-12-18T04:00:00Z]",
                "01/02/2026|[2026-02-01T04:00:00Z, 2026-01-02T04:00:00Z]",
                "30.02.2026|[]",
                "2026-12-18 25:00|[]",
                "2026-12-18 14:00 CST|[]"
            })
    void aTimeHasAllItsMeanings(String typed, String meanings) {
        assertThat(DateTimeInput.meanings(typed).stream()
                        .map(time -> Instant.ofEpochMilli(time.millis(ZoneId.of("Asia/Shanghai"), 0)))
                        .toList())
                .hasToString(meanings);
    }
}
