package com.jitrace.app.table;

import java.util.List;
import java.util.regex.Pattern;

/** Tells the rows that a report has beside its data: totals, and lines for signatures and page numbers. */
public final class NonDataRowDetector {
    private static final int CHARACTERS_MAX = 100;

    private static final String COUNT =
            "[\\s\\p{Z}]*+[:：]?[\\s\\p{Z}]*+([(（]?[0-9][0-9.,]*+[\\s\\p{Z}]?\\p{L}{0,8}[)）]?)?";

    /** A name of a company or product can be one of these words. */
    private static final Pattern TOTAL = Pattern.compile(
            "(?iu)((grand|sub|sous|page)[- ]?total|totals?|sum|(zwischen|gesamt)?summe|gesamt(ergebnis)?|totale)(?![0-9])"
                    + COUNT);

    private static final Pattern CHINESE_TOTAL =
            Pattern.compile("(.{0,30}([合总小共累][\\s\\p{Z}]*计|汇总)|共(?=\\s?[0-9]))([(（]大写[)）])?" + COUNT);

    /** What a spreadsheet calls the subtotal of a group. */
    private static final Pattern OF_GROUP = Pattern.compile("(?iu).+ (sub)?(total|ergebnis)");

    private static final Pattern SUM =
            Pattern.compile("[-($€£¥￥]{0,2}[0-9]{1,7}([.,' ][0-9]{1,3}){0,4}\\)? ?\\p{L}{0,5}|-");

    private static final String SIGNER =
            "(制表|制单|编制|审核|审批|批准|核准|复核|校对|确认|检验|检查|检测|质检|品管|测试|经办|经手|发货|收货|打印|导出|仓管|签收|验收|填表|操作)(人|员|时间|日期)?(签[字名章])?"
                    + "|签[字名章]|盖章|(prepared|printed|approved|checked|inspected|tested|reviewed|signed|created|exported|generated) (by|on|at)"
                    + "|inspector|signature|prüfer|geprüft( von)?|unterschrift";

    private static final Pattern SIGNATURE = Pattern.compile("(?ius)(" + SIGNER + ")[\\s\\p{Z}]*([:：].*)?");

    private static final Pattern FOOTER = Pattern.compile(
            "(?iu)(" + SIGNER + "|备注)[\\s\\p{Z}]*[:：].*"
                    + "|page [0-9]+( ?(of|/) ?[0-9]+)?|seite [0-9]+( von [0-9]+)?|第 ?[0-9]+ ?页.{0,12}|\\(?[0-9]+ rows?( affected)?\\)|以下空白");

    private static final Pattern CAPTION = Pattern.compile("\\p{L}[\\p{L}\\p{Z}]{1,24}[:：](?!/).*");

    private static final Pattern FILLER = Pattern.compile("[-–—－/]*");

    private NonDataRowDetector() {}

    /** Whether a cell is empty, or has only a stroke or a line. */
    static boolean isFiller(String cell) {
        return FILLER.matcher(cell).matches();
    }

    /** @param above the row before it */
    static boolean isTotal(List<String> row, List<String> above, boolean isLast) {
        String title = title(row);
        if (title.isEmpty() || !(isTotal(title) || OF_GROUP.matcher(title).matches())) {
            return false;
        }
        boolean onlySums = row.stream()
                .allMatch(cell -> cell.isEmpty()
                        || cell.equals(title)
                        || SUM.matcher(cell).matches());
        boolean hasGaps = filled(row) < filled(above);
        return TOTAL.matcher(title).matches()
                ? onlySums || (isLast && hasGaps)
                : CHINESE_TOTAL.matcher(title).matches() || (onlySums && hasGaps);
    }

    /** For a list with one column. */
    public static boolean isTotal(String cell) {
        return TOTAL.matcher(cell).matches()
                || (cell.chars().anyMatch(c -> c > 0xFF)
                        && CHINESE_TOTAL.matcher(cell).matches());
    }

    /** Whether a cell says who signs, with or without a name. */
    static boolean isSignature(String cell) {
        return SIGNATURE.matcher(cell).matches();
    }

    /** @param belowTotal there any caption begins such a line */
    static boolean isFooter(List<String> row, boolean belowTotal) {
        String first = row.stream().filter(cell -> !cell.isEmpty()).findFirst().orElse("");
        return FOOTER.matcher(first).matches()
                || (belowTotal && CAPTION.matcher(first).matches());
    }

    /** Whether a row that begins like a total or a footer is data all the same, like the translation of one. */
    static boolean isFullOfData(List<String> row, List<String> header) {
        return filled(header) > 1
                && filled(row) >= filled(header)
                && row.stream()
                        .filter(cell -> cell.chars().anyMatch(Character::isLetter))
                        .skip(1)
                        .anyMatch(cell -> !isSum(cell) && !isFooter(List.of(cell), true));
    }

    private static boolean isSum(String cell) {
        return SUM.matcher(cell).matches() || (isTotal(cell) && cell.chars().anyMatch(Character::isDigit));
    }

    /** The first cell with a letter, unless it is long. */
    private static String title(List<String> row) {
        for (String cell : row) {
            if (cell.chars().anyMatch(Character::isLetter)) {
                return cell.length() <= CHARACTERS_MAX ? cell : "";
            }
        }
        return "";
    }

    private static long filled(List<String> row) {
        return row.stream().filter(cell -> !cell.isEmpty()).count();
    }
}
