package com.jitrace.app.table;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds identifiers that a program has written as amounts, like 4711.0 or 4,711 for the lot 4711. */
public final class FormattedIdentifierDetector {
    private static final Pattern POSSIBLE =
            Pattern.compile("[1-9][0-9]*[.,]00?|[1-9][0-9]{0,2}([.,'’\\p{Z}])[0-9]{3}(\\1[0-9]{3}){0,9}([.,]00?)?");
    private static final Pattern CLEAR = Pattern.compile("[0-9]{3,}[.,]00?|[0-9]{1,3}(,[0-9]{3}){1,10}(\\.00?)?");
    private static final Pattern SUBDIVIDED = Pattern.compile("[0-9]+[.,](0?[1-9]|[1-9][0-9])");

    private FormattedIdentifierDetector() {}

    /** A GTIN or GLN is read in these forms, because its check digit confirms it. */
    public static boolean concern(ImportField field) {
        return !field.headers().contains(ColumnHeaderDictionary.GTIN)
                && !field.headers().contains(ColumnHeaderDictionary.GLN);
    }

    /** Some makers write their lots so, like 24.105 for a year and a day. Phones are grouped by habit. */
    public static Predicate<String> possibleBelow(String header) {
        return (ColumnHeaderDictionary.PHONE.test(header) ? CLEAR : POSSIBLE).asMatchPredicate();
    }

    /** The cells of this column that are hardly meant as they are written. Beside 2401.1, 2401.0 is meant so. */
    public static Predicate<String> likelyIn(String header, Stream<String> column) {
        return column.anyMatch(SUBDIVIDED.asMatchPredicate())
                ? cell -> false
                : (ColumnHeaderDictionary.HEAT.test(header) ? POSSIBLE : CLEAR).asMatchPredicate();
    }
}
