package com.jitrace.app.table;

import java.util.HashSet;
import java.util.Set;

/**
 * The formats that a workbook names only by their number, and that differ between China, Taiwan, Japan and Korea (ECMA-376 part 1, 18.8.30). A
 * workbook does not name its region, but its fonts have that region's character set. If they have none or several, a date keeps its day.
 */
final class RegionalCellFormats {
    private static final int SHIFT_JIS = 128;
    private static final int HANGUL = 129;
    private static final int GB_2312 = 134;
    private static final int BIG_5 = 136;
    private static final Set<Integer> EAST_ASIAN = Set.of(SHIFT_JIS, HANGUL, GB_2312, BIG_5);

    private final Set<Integer> charsets = new HashSet<>();

    /** @param charset of a font, as Windows numbers it */
    void noteFont(int charset) {
        if (EAST_ASIAN.contains(charset)) {
            charsets.add(charset);
        }
    }

    CellFormat of(int id) {
        boolean chinese = charsets.equals(Set.of(GB_2312));
        boolean japanese = charsets.equals(Set.of(SHIFT_JIS));
        return switch (id) {
            case 27, 36, 50, 57 -> date(chinese);
            case 28, 29, 30, 31, 51, 54, 58 -> date(false);
            case 32, 33 -> new CellFormat("h:m");
            case 34, 55 -> date(japanese).orTimeOfDay();
            case 52 -> date(chinese || japanese).orTimeOfDay();
            case 35, 53, 56 -> date(false).orTimeOfDay();
            default -> new CellFormat("");
        };
    }

    private static CellFormat date(boolean showsOnlyMonth) {
        return new CellFormat(showsOnlyMonth ? "ym" : "ymd");
    }
}
