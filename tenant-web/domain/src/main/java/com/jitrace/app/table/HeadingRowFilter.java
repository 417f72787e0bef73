package com.jitrace.app.table;

import com.jitrace.app.text.LocalisableMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Leaves headings, statistics and signatures out of a list of serials or parts. It is not for lists of names, such as products or partners, where a
 * row of words is data.
 */
public final class HeadingRowFilter {
    private static final int CHARACTERS_MAX = 200;

    /** A short report has more headings and signatures than parts. With more than so many, the serials themselves are like "Pump 7". */
    private static final int SURPLUS_ROWS_MAX = 5;

    /** Spares the millions of a long list the other patterns. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z]*+[0-9][-0-9A-Za-z]*+");

    /** A random serial can have any letters and a colon, but no blank. */
    private static final Pattern WORDS =
            Pattern.compile("\\p{IsHan}|\\p{L}\\p{Ll}{2}[.:]? | \\p{L}\\p{Ll}{2}|^\\p{Lu}\\p{Ll}{4,}[:：]$");

    /** A cell with such a part is more likely a damaged identifier, which is an error and is not passed over. */
    private static final Pattern IDENTIFIER = Pattern.compile("(?=[0-9A-Za-z]{4})[A-Za-z]*+[0-9]");

    private static final Pattern DAY = Pattern.compile(
            "(19|20)[0-9]{2}([-/.][01]?[0-9][-/.][0-3]?[0-9]|年)|[0-3]?[0-9][./][0-3]?[0-9][./](19|20)[0-9]{2}");

    /** The rows of a report of measurements that have numbers, and are about no part. */
    private static final Pattern STATISTIC =
            Pattern.compile("(?iu)(平均值?|均值|最[大小]值?|极差|标准偏?差|[上下]限值?|(标准|规格|标称)值?|(技术|规格|标准)要求|公差"
                    + "|average|avg|mean|m(in|ax)(imum)?|std\\.? ?dev|nominal|tolerance|(upper|lower) limit|[ul]sl"
                    + "|mittelwert|soll(wert)?|toleranz)\\.?[:：]?");

    private HeadingRowFilter() {}

    /** The table without such rows, and with a note that names them. */
    public static ImportTable apply(ImportTable table) {
        List<List<String>> rows = new ArrayList<>();
        List<Integer> lines = new ArrayList<>();
        List<Integer> dropped = new ArrayList<>();
        String example = "";
        for (int row = 0; row < table.rows().size(); row++) {
            List<String> filled = table.rows().get(row).stream()
                    .filter(cell -> !NonDataRowDetector.isFiller(cell))
                    .toList();
            if (isHeading(filled)) {
                example = dropped.isEmpty() ? FieldFault.cut(filled.getFirst()) : example;
                dropped.add(table.lines().get(row));
            } else {
                rows.add(table.rows().get(row));
                lines.add(table.lines().get(row));
            }
        }
        boolean wordsAreUsual = rows.isEmpty() || dropped.size() > rows.size() + SURPLUS_ROWS_MAX;
        return dropped.isEmpty() || wordsAreUsual
                ? table
                : new ImportTable(table.header(), rows, lines, table.notes())
                        .with(LocalisableMessage.of(
                                "table.heading-rows", dropped.size(), SpreadsheetTableLocator.named(dropped), example));
    }

    /** For a list with one column. */
    public static boolean isHeading(String cell) {
        return isHeading(List.of(cell));
    }

    private static boolean isHeading(List<String> filled) {
        if (filled.isEmpty()
                || filled.getFirst().length() > CHARACTERS_MAX
                || PLAIN.matcher(filled.getFirst()).matches()) {
            return false;
        }
        String first = filled.getFirst();
        if (filled.size() > 1 && STATISTIC.matcher(first).matches()) {
            return true;
        }
        // a row of units that was not understood must not vanish, because it changes what the values mean
        boolean isTitle = isWords(first)
                && !IdentifierCellCleaner.isPlaceholder(first)
                && !ColumnHeaderDictionary.MEASURE.test(first);
        return (isTitle || NonDataRowDetector.isSignature(first))
                && filled.stream().noneMatch(HeadingRowFilter::isData);
    }

    private static boolean isWords(String cell) {
        return WORDS.matcher(cell).find();
    }

    /** Whether it has a number or an identifier. A day, or the staff number in a signature, is neither. */
    private static boolean isData(String cell) {
        if (cell.length() > CHARACTERS_MAX) {
            return true;
        }
        String withoutDays = DAY.matcher(cell).replaceAll("");
        return !NonDataRowDetector.isSignature(cell)
                && (isWords(cell)
                        ? IDENTIFIER.matcher(withoutDays).find()
                        : withoutDays.chars().anyMatch(Character::isDigit));
    }
}
