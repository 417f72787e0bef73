package com.jitrace.app.table;

import java.util.List;
import java.util.regex.Pattern;

/** How a file separates decimals, judged by its numbers that have only one meaning. */
public enum DecimalMark {
    COMMA,
    POINT,
    /** The file has no such number, or some of each kind. */
    UNKNOWN,
    /** For a form or a request, where a point stands before decimals. */
    NO_FILE;

    private static final Pattern WITH_COMMA = withDecimals("\\.", ",");
    private static final Pattern WITH_POINT = withDecimals(",", "\\.");

    /** Three digits behind the only mark may be thousands, unless a zero is before it. */
    private static Pattern withDecimals(String thousands, String mark) {
        return Pattern.compile(
                "[+-]?((0|[0-9]{4,15}|[0-9]{1,3}(%1$s[0-9]{3}){1,4})%2$s[0-9]+|[0-9]{1,3}%2$s([0-9]{1,2}|[0-9]{4,}))"
                        .formatted(thousands, mark));
    }

    public static DecimalMark of(ImportTable table) {
        boolean comma = has(table, WITH_COMMA);
        if (comma == has(table, WITH_POINT)) {
            return UNKNOWN;
        }
        return comma ? COMMA : POINT;
    }

    private static boolean has(ImportTable table, Pattern number) {
        return table.rows().stream().flatMap(List::stream).anyMatch(number.asMatchPredicate());
    }
}
