package com.jitrace.app.table;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Writes lines of CSV (RFC 4180). */
public final class CsvLine {
    private static final Pattern NEGATIVE = Pattern.compile("-[0-9]+(\\.[0-9]+)?");
    private static final Pattern FORMULA = Pattern.compile("[=+\\-@\\t\\r]");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",\\r\\n]");

    private CsvLine() {}

    /** One line with its end. A spreadsheet cannot take any cell for a formula. */
    public static String of(List<String> cells) {
        return line(cells, cell -> false);
    }

    /** The same, but negative numbers stay numbers. */
    public static String withNumbers(List<String> cells) {
        return line(cells, NEGATIVE.asMatchPredicate());
    }

    private static String line(List<String> cells, Predicate<String> harmless) {
        List<String> quoted = cells.stream()
                .map(cell -> FORMULA.matcher(cell).lookingAt() && !harmless.test(cell) ? "'" + cell : cell)
                .map(cell -> NEEDS_QUOTES.matcher(cell).find() || cell.isEmpty()
                        ? '"' + cell.replace("\"", "\"\"") + '"'
                        : cell)
                .toList();
        return String.join(",", quoted) + "\r\n";
    }
}
