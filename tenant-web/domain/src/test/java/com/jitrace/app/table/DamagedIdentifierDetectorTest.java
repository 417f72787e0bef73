package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DamagedIdentifierDetectorTest {
    private static List<String> doubts(List<String> column) {
        List<String> read = column.stream()
                .map(IdentifierCellCleaner.reader(column.stream(), CellValueKind.NEW_IDENTIFIER))
                .toList();
        DamagedIdentifierDetector doubts = new DamagedIdentifierDetector(CellValueKind.NEW_IDENTIFIER, read::stream);
        return read.stream()
                .map(cell -> doubts.about(cell).orElse(cell).replace("table.", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            A1001-A1003 _ A1004-1009 _ A998-A1003    | several _ several _ several
            1001~1003 _ 1001至1003 _ A1 - A3          | several _ several _ several
            A1001、A1002 _ A1001 A1002 _ A1001/A1002  | several _ several _ several
            2024-2031 _ 2024-2032                    | 2024-2031 _ 2024-2032
            1234-1678 _ 7312-0458 _ 4711 0815 1234   | 1234-1678 _ 7312-0458 _ 4711 0815 1234
            11% _ ¥10 _ 12345.0 _ 1,234,567          | no-identifier _ no-identifier _ no-identifier _ no-identifier
            N/A _ 2-Jan _ 2026-01-02 _ see next page | no-identifier _ no-identifier _ no-identifier _ no-identifier
            86135729044183600000 _ 8.6E+19           | digits-lost _ digits-lost
            86135729044183600001 _ 1234567890123450  | 86135729044183600001 _ 1234567890123450
            4.711E+03 _ 8,14711E+05 _ 4.71E+03       | 4711 _ 814711 _ digits-lost
            48201937 _ 90417265 _ 3318042            | 48201937 _ 90417265 _ zeros-lost
            999999 _ 1000000 _ 1000001               | 999999 _ 1000000 _ 1000001
            '0012 _ `0013 _ Ａ１                      | 0012 _ 0013 _ A1
            'AB12 _ AB13 _ Count:2 _ END             | apostrophe _ AB13 _ no-identifier _ no-identifier
            'AB12 _ 'AB13                            | AB12 _ AB13
            'AB12 _ x7&Q1 _ a1,b2                    | 'AB12 _ x7&Q1 _ a1,b2
            """)
    void aColumnIsJudgedAsAWhole(String column, String expected) {
        assertThat(doubts(List.of(column.split(" _ ", -1)))).containsExactly(expected.split(" _ ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0123456789",
                "0123456789ABCDEFGHJKMNPQRSTVWXYZ",
                "!\"%&'()*+,-./0123456789:;<=>?ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz"
            })
    void randomSerialsAreTakenAsTheyAre(String symbols) {
        Random random = new Random(97);
        for (int length : List.of(9, 13, 20)) {
            List<String> serials = Stream.generate(() -> random.ints(length, 0, symbols.length())
                            .mapToObj(at -> symbols.substring(at, at + 1))
                            .collect(Collectors.joining()))
                    .limit(20_000)
                    .toList();
            assertThat(doubts(serials)).isEqualTo(serials);
        }
    }
}
