package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CellFormatTest {
    @ParameterizedTest
    @CsvSource({"mmm-yy,50526,2038-05", "mm/yyyy,50526,2038-05", "mmm-yy,50540,2038-05-15", "d-mmm-yy,50526,2038-05-01"
    })
    void aCellThatShowsAMonthIsThatMonthUnlessItHidesADay(String format, BigDecimal days, String text) {
        assertThat(new CellFormat(format).show(days, 0)).isEqualTo(text);
    }
}
