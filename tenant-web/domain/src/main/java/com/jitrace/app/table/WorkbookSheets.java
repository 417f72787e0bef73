package com.jitrace.app.table;

import com.jitrace.app.text.LocalisableMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the cells of a workbook's visible sheets as texts, and keeps the first of the sheets that look most like a table of this kind. It stops when the
 * cells have more text than the limit. Hidden rows are left out, and merged cells count for each of their rows.
 */
final class WorkbookSheets {
    /** Most visible sheets that are searched for the table. */
    static final int SHEETS_MAX = 8;

    /** Calls {@link #put} for each cell of a row, and then {@link #endRow}; the rows in their order. */
    @FunctionalInterface
    interface SheetRows {
        void read() throws IOException, UnreadableTableException;
    }

    private final ImportTableLimits kind;
    private final List<String> row = new ArrayList<>();
    private final Set<Integer> sumColumns = new HashSet<>();
    private SpreadsheetTableLocator grid;
    private MergedCells merged = new MergedCells(List.of());
    private @Nullable SpreadsheetTableLocator best;
    private Optional<UnreadableTableException> beyondLimit = Optional.empty();
    private int bytesLeft = XlsxWorkbookReader.TABLE_BYTES_MAX;
    private int hiddenRows;

    WorkbookSheets(ImportTableLimits kind) {
        this.kind = kind;
        this.grid = new SpreadsheetTableLocator(kind, true);
    }

    /** @param name present if the workbook has several */
    void add(Optional<String> name, MergedCells mergedCells, SheetRows rows) throws IOException {
        grid = new SpreadsheetTableLocator(kind, true);
        merged = mergedCells;
        hiddenRows = 0;
        sumColumns.clear();
        row.clear();
        Optional<UnreadableTableException> fault = Optional.empty();
        try {
            rows.read();
        } catch (UnreadableTableException e) {
            fault = Optional.of(e); // counts only if this sheet is the table
        }
        if (hiddenRows > 0) {
            grid.note(LocalisableMessage.of("table.hidden", hiddenRows));
        }
        name.ifPresent(one -> grid.note(LocalisableMessage.of("table.sheet", one)));
        if (best == null || grid.likeness() > best.likeness()) {
            best = grid;
            beyondLimit = fault;
        }
    }

    void put(int line, int column, String text) throws IOException, UnreadableTableException {
        bytesLeft -= utf8Bytes(text);
        SmallTableReading.noteText((long) XlsxWorkbookReader.TABLE_BYTES_MAX - bytesLeft);
        if (bytesLeft < 0) {
            throw new IOException("the cells have more than " + XlsxWorkbookReader.TABLE_BYTES_MAX + " bytes of text");
        }
        if (column < kind.columnsMax()) {
            row.addAll(Collections.nCopies(Math.max(0, column + 1 - row.size()), ""));
            row.set(column, text);
        } else if (!text.isBlank()) {
            throw new UnreadableTableException("table.too-many-columns", line, kind.columnsMax());
        }
    }

    void endRow(int line, boolean isHidden) throws IOException, UnreadableTableException {
        for (Map.Entry<Integer, String> cell : merged.fromAbove(line, row).entrySet()) {
            // the header itself may be merged over two rows
            if (!sumColumns.contains(cell.getKey()) || kind.isSum().test(cell.getValue())) {
                put(line, cell.getKey(), cell.getValue());
            }
        }
        if (grid.size() < SpreadsheetTableLocator.HEAD_ROWS_MAX) {
            IntStream.range(0, row.size())
                    .filter(column -> kind.isSum().test(row.get(column)))
                    .forEach(sumColumns::add);
        }
        if (!isHidden) {
            grid.add(line, row);
        } else if (!row.stream().allMatch(String::isBlank)) {
            hiddenRows++;
        }
        row.clear();
    }

    SpreadsheetTableLocator best() throws UnreadableTableException {
        if (best == null || beyondLimit.isPresent()) {
            throw beyondLimit.orElseGet(() -> new UnreadableTableException("table.empty"));
        }
        return best;
    }

    /** At least as many bytes as the text has in UTF-8, without encoding it. */
    private static int utf8Bytes(String text) {
        int bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c < 0x80 ? 0 : c < 0x800 ? 1 : 2;
        }
        return bytes;
    }
}
