package com.jitrace.app.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Writes lines of CSV (RFC 4180). An apostrophe keeps a spreadsheet from taking text for a formula: at the start of a cell, and wherever a
 * spreadsheet may split the cell. One that splits at semicolons, as in most of Europe, does not see our quotation marks.
 */
public final class CsvLineWriter {
    private static final Pattern NEGATIVE = Pattern.compile("-[0-9]+(\\.[0-9]+)?");
    private static final Pattern FORMULA = Pattern.compile("'*+[=+\\-@\\t\\r]");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",\\r\\n]");

    private static final String SPLIT = "([,;\\t\\r\\n])";

    /** A spreadsheet drops quotation marks before a formula. Apostrophes count too, so that the added one can be told from those of the text. */
    private static final String BEFORE_FORMULA = "(?=['\"]*+[=+\\-@])";

    private static final Pattern FORMULA_AFTER_SPLIT = Pattern.compile(SPLIT + BEFORE_FORMULA);
    private static final Pattern GUARD_AFTER_SPLIT = Pattern.compile(SPLIT + "'" + BEFORE_FORMULA);

    private CsvLineWriter() {}

    /** One line with its end. A spreadsheet cannot take any cell for a formula. */
    public static String of(List<String> cells) {
        return line(cells, cell -> false);
    }

    /** The same, but negative numbers stay numbers, except in the first of several cells: a line that is not split would begin a formula there. */
    public static String withNumbers(List<String> cells) {
        return line(cells, NEGATIVE.asMatchPredicate());
    }

    /** A cell that was read, without the apostrophes that were added to it. */
    static String unguarded(String cell) {
        if (cell.indexOf('\'') < 0) {
            return cell;
        }
        String text = GUARD_AFTER_SPLIT.matcher(cell).replaceAll("$1");
        return text.startsWith("'") && FORMULA.matcher(text).lookingAt() ? text.substring(1) : text;
    }

    private static String line(List<String> cells, Predicate<String> harmless) {
        List<String> written = new ArrayList<>();
        for (String cell : cells) {
            boolean beginsLine = written.isEmpty() && cells.size() > 1;
            boolean formula = FORMULA.matcher(cell).lookingAt() && (beginsLine || !harmless.test(cell));
            written.add(quoted(
                    (formula ? "'" : "") + FORMULA_AFTER_SPLIT.matcher(cell).replaceAll("$1'")));
        }
        return String.join(",", written) + "\r\n";
    }

    private static String quoted(String cell) {
        return NEEDS_QUOTES.matcher(cell).find() || cell.isEmpty() ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
    }
}
