package com.jitrace.app.table;

import java.util.List;
import java.util.function.Predicate;

/**
 * The limits of one kind of file, and the signs by which its header is found among titles and sheets.
 *
 * @param isColumn whether a text names a column of this kind
 * @param isKey whether a text is what rows of this kind are about
 */
public record TableKind(
        int bytesMax, int rowsMax, int columnsMax, Predicate<String> isColumn, Predicate<String> isKey) {
    /** No kind of file may be larger. */
    public static final int BYTES_MAX = 10 << 20;
    /** Rows times columns; it bounds the memory of a table. */
    static final int CELLS_MAX = 2_500_000;

    private static final int MEGABYTE = 1 << 20;
    private static final int OTHER_COLUMNS_MAX = 50;

    /** A plain list with these fields. */
    public static TableKind of(int rowsMax, List<FileField> fields) {
        return new TableKind(
                BYTES_MAX,
                rowsMax,
                fields.size() + OTHER_COLUMNS_MAX,
                header -> fields.stream().anyMatch(field -> field.isCalled(header)),
                cell -> false);
    }

    /** Reads CSV, tab-separated text or a workbook (XLSX or XLS), whatever the file is called. Large files need one of the {@link TableSlots}. */
    public Table read(byte[] bytes) throws UnreadableTableException {
        if (bytes.length > bytesMax) {
            throw tooLarge();
        }
        return DocumentHeads.repeat(grid(bytes).table());
    }

    private SheetGrid grid(byte[] bytes) throws UnreadableTableException {
        if (BinaryWorkbook.looksLike(bytes)) {
            return BinaryWorkbook.read(bytes, this);
        }
        return Spreadsheet.looksLike(bytes) ? Spreadsheet.read(bytes, this) : SeparatedText.read(bytes, this);
    }

    public UnreadableTableException tooLarge() {
        return new UnreadableTableException("table.too-large", bytesMax / MEGABYTE, rowsMax);
    }
}
