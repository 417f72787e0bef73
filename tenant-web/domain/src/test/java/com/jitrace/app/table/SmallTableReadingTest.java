package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SmallTableReadingTest {
    private static final ImportTableLimits LIMITS = ImportTableLimits.of(100_000, List.of(ImportField.of("name")));

    @Test
    void aSmallWorkbookIsReadAndADamagedOneRefused() throws UnreadableTableException {
        byte[] workbook = workbook("Tea", 500, "");

        assertThat(attempt(workbook).orElseThrow().rows()).hasSize(500);
        assertThatThrownBy(() -> attempt(Arrays.copyOf(workbook, 200))).isInstanceOf(UnreadableTableException.class);
    }

    @Test
    void aSmallFileThatUnpacksToMuchEndsTheAttemptAndCanStillBeRead() throws UnreadableTableException {
        for (byte[] workbook :
                List.of(workbook("x".repeat(2_000), 500, ""), workbook("Tea", 500, "<a/>".repeat(2_500)))) {
            assertThat(workbook).hasSizeLessThan(SmallTableReading.FILE_BYTES_MAX);
            assertThat(attempt(workbook)).isEmpty();
            assertThat(LIMITS.read(workbook, "").rows()).hasSize(500);
        }
    }

    private static Optional<ImportTable> attempt(byte[] file) throws UnreadableTableException {
        return SmallTableReading.attempt(() -> LIMITS.read(file, ""));
    }

    private static byte[] workbook(String sharedText, int rows, String afterEachRow) {
        return SomeWorkbooks.of(Map.of(
                "xl/sharedStrings.xml",
                "<sst><si><t>name</t></si><si><t>" + sharedText + "</t></si></sst>",
                "xl/worksheets/sheet1.xml",
                "<worksheet><sheetData><row><c t='s'><v>0</v></c></row>"
                        + ("<row><c t='s'><v>1</v></c></row>" + afterEachRow).repeat(rows)
                        + "</sheetData></worksheet>"));
    }
}
