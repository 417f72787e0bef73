package com.jitrace.app.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DayParserTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "JUL 2038",
                "07/38",
                "380700",
                "Jul-38",
                "2038-07",
                "7.2038",
                "2038年7月",
                "EXP 07/2038",
                "203807",
                "072038",
                "2038 JUL",
                "juillet 2038",
                "JUL38"
            })
    void aMonthHasAllItsDays(String typed) {
        assertThat(DayParser.meanings(typed))
                .containsExactly(new DayParser(LocalDate.of(2038, 7, 1), LocalDate.of(2038, 7, 31)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "380715",
                "(17)380715",
                "15JUL2038",
                "15.07.38",
                "7/15/2038",
                "2038-JUL-15",
                "20380715",
                "50601",
                "15 de julio de 2038",
                "Jul 15, 2038"
            })
    void aDayIsReadInEachForm(String typed) {
        assertThat(DayParser.meanings(typed))
                .containsExactly(new DayParser(LocalDate.of(2038, 7, 15), LocalDate.of(2038, 7, 15)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "13/38", "380732", "2038", "07/12", "soon 2038", "30.02.2038"})
    void whatIsNoDateMeansNothing(String typed) {
        assertThat(DayParser.meanings(typed)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "13/02/2038,2038-02-01",
        "02/13/2038,2038-01-02",
        "03/02/2038,2038-02-01 2038-01-02",
        "13/02/2038 02/13/2038,2038-02-01 2038-01-02"
    })
    void theOtherDatesOfAFileSettleDayAndMonth(String others, String meant) {
        assertThat(DayParser.meanings(
                        DayParser.inTheOrderOf(Stream.of(others.split(" "))).apply("01/02/2038")))
                .map(day -> day.last().toString())
                .containsExactly(meant.split(" "));
    }
}
