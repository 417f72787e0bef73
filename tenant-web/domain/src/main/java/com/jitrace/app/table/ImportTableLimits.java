package com.jitrace.app.table;

import java.util.List;
import java.util.function.Predicate;

/**
 * The limits of one kind of file, and the signs by which its header is found among titles and sheets.
 *
 * @param isColumn whether a text names a column of this kind
 * @param isKey whether a text is what rows of this kind are about
 * @param isSum whether a header names a column whose cells are added up, so that a merged one counts only in its first row
 */
public record ImportTableLimits(
        int bytesMax,
        int rowsMax,
        int columnsMax,
        Predicate<String> isColumn,
        Predicate<String> isKey,
        Predicate<String> isSum) {
    /** No kind of file may be larger. */
    public static final int BYTES_MAX = 10 << 20;
    /** Rows times columns; it bounds the memory of a table. */
    static final int CELLS_MAX = 2_500_000;

    private static final int MEGABYTE = 1 << 20;
    private static final int OTHER_COLUMNS_MAX = 50;

    public ImportTableLimits(
            int bytesMax, int rowsMax, int columnsMax, Predicate<String> isColumn, Predicate<String> isKey) {
        this(bytesMax, rowsMax, columnsMax, isColumn, isKey, header -> false);
    }

    /** A plain list with these fields. */
    public static ImportTableLimits of(int rowsMax, List<ImportField> fields) {
        return new ImportTableLimits(
                BYTES_MAX,
                rowsMax,
                fields.size() + OTHER_COLUMNS_MAX,
                header -> fields.stream().anyMatch(field -> field.isCalled(header)),
                cell -> false);
    }

    /**
     * Reads CSV, tab-separated text or a workbook (XLSX or XLS), whatever the file is called. Large files need one of the {@link TableMemorySlots}.
     *
     * @param codePage the encoding of a text file that is not Unicode, or "" to detect it
     */
    public ImportTable read(byte[] bytes, String codePage) throws UnreadableTableException {
        if (bytes.length > bytesMax) {
            throw tooLarge();
        }
        return ErpDocumentRowFiller.repeat(grid(bytes, codePage).table());
    }

    private SpreadsheetTableLocator grid(byte[] bytes, String codePage) throws UnreadableTableException {
        if (XlsWorkbookReader.looksLike(bytes)) {
            return XlsWorkbookReader.read(bytes, this);
        }
        return XlsxWorkbookReader.looksLike(bytes)
                ? XlsxWorkbookReader.read(bytes, this)
                : CsvReader.read(bytes, codePage, this);
    }

    public UnreadableTableException tooLarge() {
        return new UnreadableTableException("table.too-large", bytesMax / MEGABYTE, rowsMax);
    }
}
