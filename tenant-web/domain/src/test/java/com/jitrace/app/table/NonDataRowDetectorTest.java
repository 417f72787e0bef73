package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NonDataRowDetectorTest {
    private static final ImportTableLimits KIND = ImportTableLimits.of(
            100,
            List.of(
                    ImportField.of("name", ColumnHeaderDictionary.NAME),
                    ImportField.of("city", ColumnHeaderDictionary.CITY)));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            小计,,2                  | false
            ,本页合计：,2件           | false
            Hamburg Total,,2         | false
            共 2 条记录,,            | false
            Page 1 of 2,,            | false
            审核人：李,,              | false
            Shops in May,,           | false
            合计,en,Total             | true
            备注：请冷藏,en,Keep cool  | true
            合计,2件,共 2 条          | false
            制表人：王,审核人：李,2     | false
            Total,Hamburg,2          | true
            Colgate Total,Hamburg,2  | true
            总统店,上海,1             | true
            Note: new,Hamburg,1      | true
            """)
    void aRowAmongTheDataIsKeptUnlessItBelongsToTheReport(String row, boolean kept) throws UnreadableTableException {
        ImportTable table = KIND.read(
                ("Shops in May,,\nname,city,staff\nA,Bonn,1\n" + row + "\nB,Köln,1\nTotal,,2\nChecked: Li,,")
                        .getBytes(StandardCharsets.UTF_8),
                "");

        assertThat(table.lines()).isEqualTo(kept ? List.of(3, 4, 5) : List.of(3, 5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"----,----,-----", "-,,-"})
    void aLineBelowTheHeaderIsLeftOut(String line) throws UnreadableTableException {
        ImportTable table = KIND.read(("name,city,staff\n" + line + "\nA,Bonn,1").getBytes(StandardCharsets.UTF_8), "");

        assertThat(table.lines()).containsExactly(3);
    }
}
