package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErpDocumentRowFillerTest {
    private static final ImportTableLimits KIND =
            ImportTableLimits.of(10, List.of(ImportField.of("code", ColumnHeaderDictionary.CODE)));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            code,单据编号,客户,批号 A,D1,North,L1 B,,,                  | B,D1,North,
            code,出库单号,客户,备注 A,D1,North,作废 B,D2,South, C,,,    | C,D2,South,
            code,单据编号,客户 A,D1,North B,,North                      | B,,North
            code,单据编号,客户 A,D1,North B,D1,North C,,                | C,,
            code,单据编号,客户 A,, B,D1,North C,,                       | C,,
            code,despatch,order A,D1,P1 B,,                            | B,,
            """)
    void aRowGetsTheHeadOfItsDocumentOnlyInAListOfDocuments(String lines, String last) throws UnreadableTableException {
        ImportTable table = KIND.read(lines.replace(' ', '\n').getBytes(StandardCharsets.UTF_8), "");

        assertThat(String.join(",", table.rows().getLast())).isEqualTo(last);
    }
}
