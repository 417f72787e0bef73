package com.jitrace.app.table;

import com.jitrace.app.text.LocalisableMessage;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a file separates decimals, judged by its numbers that have only one meaning. */
public enum DecimalMark {
    COMMA,
    POINT,
    /** The file has no such number, or some of each kind. */
    UNKNOWN,
    /** The same in a file with semicolons, which is how spreadsheets save where the comma marks decimals. */
    UNKNOWN_WITH_SEMICOLONS,
    /** For a form or a request, where a point stands before decimals. */
    NO_FILE;

    static final LocalisableMessage SEMICOLONS = LocalisableMessage.of("table.semicolons");

    private static final Pattern POINT_WITH_TWO_MEANINGS =
            Pattern.compile("(?m)(^|;)\"?[<>+-]? ?[1-9][0-9]{0,2}\\.[0-9]{3}(?![0-9.,])");
    private static final Pattern WITH_COMMA = withDecimals("\\.", ",");
    private static final Pattern WITH_POINT = withDecimals(",", "\\.");

    /** Three digits behind the only mark may be thousands, unless a zero is before it. */
    private static Pattern withDecimals(String thousands, String mark) {
        return Pattern.compile(
                "[<>≤≥]? ?[+-]?((0|[0-9]{4,15}|[0-9]{1,3}(%1$s[0-9]{3}){1,4})%2$s[0-9]+|[0-9]{1,3}%2$s([0-9]{1,2}|[0-9]{4,}))( ?[\\p{L}%%°℃][^0-9]{0,8})?"
                        .formatted(thousands, mark));
    }

    /** By these columns of measured numbers. Of the others only decimal commas count, because a material like 1.4301 is no number. */
    public static DecimalMark of(ImportTable table, List<Integer> measured) {
        boolean comma = has(measured.stream().flatMap(table::cells), WITH_COMMA);
        boolean point = has(measured.stream().flatMap(table::cells), WITH_POINT);
        if (comma != point) {
            return comma ? COMMA : POINT;
        } else if (!comma && has(table.rows().stream().flatMap(List::stream), WITH_COMMA)) {
            return COMMA;
        }
        return table.notes().contains(SEMICOLONS) ? UNKNOWN_WITH_SEMICOLONS : UNKNOWN;
    }

    /** Whether a text with semicolons between its cells has a number like 3.450. */
    static boolean hasPointWithTwoMeanings(String text) {
        return POINT_WITH_TWO_MEANINGS.matcher(text).find();
    }

    private static boolean has(Stream<String> cells, Pattern number) {
        return cells.anyMatch(number.asMatchPredicate());
    }
}
