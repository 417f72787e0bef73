package com.jitrace.app.table;

import java.util.List;

/** Writes lines of CSV. */
public final class CsvLine {
    private CsvLine() {}

    /** One line with its end. A spreadsheet cannot take any cell for a formula. */
    public static String of(List<String> cells) {
        List<String> quoted = cells.stream()
                .map(cell -> cell.matches("(?s)[=+\\-@\\t\\r].*") ? "'" + cell : cell)
                .map(cell -> cell.matches("(?s).*[\",\\r\\n].*") || cell.isEmpty()
                        ? '"' + cell.replace("\"", "\"\"") + '"'
                        : cell)
                .toList();
        return String.join(",", quoted) + "\r\n";
    }
}
