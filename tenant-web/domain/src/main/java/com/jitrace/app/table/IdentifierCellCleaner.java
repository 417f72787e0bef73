package com.jitrace.app.table;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a column of identifiers without the marks that exports add. */
public final class IdentifierCellCleaner {
    private static final int CHARACTERS_MAX = 200;
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?i)n/a|n\\.a\\.|[-—–/\\\\?]{1,3}|null|none|nan|tbd|无|暂无|空|待定");

    /** Exports put an apostrophe or a grave accent before a number, so that a spreadsheet keeps it as text. */
    private static final Pattern GUARDED = Pattern.compile("['`‘’][0-9A-Za-z][-0-9A-Za-z_./:?=&+ ]*");

    private static final Pattern GUARDED_NUMBER = Pattern.compile("['`‘’][0-9]+");
    private static final Pattern FULL_WIDTH = Pattern.compile("[-0-9A-Za-z０-９Ａ-Ｚａ-ｚ－]+");

    private static final Pattern OTHER_VALUE = Pattern.compile(
            """
            -?[0-9]+([.,][0-9]+)?\\ ?([%元折€]|(?i:%\\ ?off)) | -?[$€£¥]\\ ?[0-9][0-9.,]*   # a share or money
            | -?[0-9]+[.,][0-9]{1,2} | [0-9]{1,3}(,[0-9]{3})+(\\.[0-9]+)?                  # a formatted number
            | (19|20)[0-9]{2}[-/年](0?[1-9]|1[0-2])[-/月][0-3]?[0-9]日?([\\ T][0-9:.]+Z?)?  # a day
            | [0-3]?[0-9][./][0-3]?[0-9][./](19|20)[0-9]{2} | 1?[0-9]月[1-3]?[0-9]日
            | (?i:[0-9]{1,2}-MONTH(-[0-9]{2,4})? | MONTH-[0-9]{2})
            | TRUE | FALSE
            """.replace("MONTH", "(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)"), Pattern.COMMENTS);

    private IdentifierCellCleaner() {}

    public static UnaryOperator<String> reader(Stream<String> column, CellValueKind kind) {
        UnaryOperator<String> asWritten = readerAsWritten(column);
        return cell -> {
            if (cell.isEmpty()) {
                return cell;
            }
            String bare = SpreadsheetTableLocator.inDigits(withoutGuard(asWritten.apply(cell)), 1);
            if (kind == CellValueKind.NEW_IDENTIFIER) {
                return SpellingNormaliser.plain(bare);
            }
            return isPlaceholder(bare)
                    ? ""
                    : FULL_WIDTH.matcher(bare).matches() ? SpellingNormaliser.plain(bare) : bare;
        };
    }

    /** Removes only a guard that all cells have, since one random serial in 82 begins with an apostrophe of its own. */
    public static UnaryOperator<String> readerAsWritten(Stream<String> column) {
        return column.filter(cell -> !cell.isEmpty()).allMatch(IdentifierCellCleaner::isGuarded)
                ? cell -> isGuarded(cell) ? cell.substring(1) : cell
                : UnaryOperator.identity();
    }

    static boolean isGuarded(String cell) {
        return GUARDED.matcher(cell).matches();
    }

    /** For a cell that is read without its column. */
    public static String withoutGuard(String cell) {
        return GUARDED_NUMBER.matcher(cell).matches() ? cell.substring(1) : cell;
    }

    /** Whether it says that there is no value. */
    public static boolean isPlaceholder(String cell) {
        return PLACEHOLDER.matcher(cell).matches();
    }

    /** Whether it is an amount, a day or a truth value, into which spreadsheets also turn some identifiers. */
    static boolean isOtherValue(String cell) {
        return cell.length() <= CHARACTERS_MAX && OTHER_VALUE.matcher(cell).matches();
    }
}
