package com.jitrace.app.goods.capture;

import com.jitrace.app.limit.Slots;
import com.jitrace.app.table.Spreadsheet;
import com.jitrace.app.table.TableSlots;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads the first sheet of a workbook as a file of movements. */
final class MovementWorkbook {
    /** A workbook counts days from here, and has no time zone. */
    private static final Instant DAY_ZERO = Instant.parse("1899-12-30T00:00:00Z");

    private static final int DAY_SECONDS = 86_400;

    private MovementWorkbook() {}

    /** Empty when it is no workbook, or would exceed a limit as CSV. */
    static Optional<ImportFile> read(byte[] bytes) {
        try (Slots.Slot slot = TableSlots.SLOTS.take()) {
            return Spreadsheet.read(bytes, ImportFile.ROWS_MAX + 1, ImportFile.COLUMNS_MAX)
                    .map(rows -> rows.stream()
                            .filter(row -> row.stream().anyMatch(cell -> !cell.isBlank()))
                            .map(row -> ImportFile.line(row, false))
                            .collect(Collectors.joining()))
                    .filter(text -> text.length() <= ImportFile.BYTES_MAX)
                    .flatMap(ImportFile::read)
                    .map(file -> new ImportFile(
                            file.header(),
                            file.rows().stream().map(row -> asShown(file, row)).toList(),
                            file.columns()));
        }
    }

    /** A workbook leaves out empty cells at the end of a row, and stores a time as a number of days. */
    private static List<String> asShown(ImportFile file, List<String> row) {
        List<String> cells = new ArrayList<>(row);
        cells.addAll(Collections.nCopies(Math.max(0, file.header().size() - row.size()), ""));
        Integer at = file.columns().get(ImportFile.Field.AT);
        if (at != null && cells.get(at).matches("[0-9]{5}(\\.[0-9]+)?")) {
            cells.set(
                    at,
                    DAY_ZERO.plusSeconds(Math.round(Double.parseDouble(cells.get(at)) * DAY_SECONDS))
                            .toString());
        }
        return cells;
    }
}
