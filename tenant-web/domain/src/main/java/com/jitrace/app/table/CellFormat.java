package com.jitrace.app.table;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What a number format (ECMA-376 part 1, 18.8.30 and 18.8.31) makes of a number. Dates are written as ISO 8601, which cannot be misread.
 * Decimals that a format hides are kept, because rounding could bring a measured value into its tolerance.
 */
public final class CellFormat {

    private static final int CODE_CHARACTERS_MAX = 255;
    private static final int DAY_SECONDS = 86_400;
    private static final int DAYS_MAX = 2_958_465;
    private static final int DAYS_FROM_1900_TO_1904 = 1_462;

    /** The numbers of a workbook are 64-bit ones (xsd:double), which end here. A larger exponent would be written out as so many zeros. */
    private static final int EXPONENT_MAX = 308;

    private static final MathContext SHOWN = new MathContext(DamagedIdentifierDetector.KEPT_DIGITS);
    private static final LocalDateTime DAY_ZERO = LocalDateTime.of(1899, 12, 30, 0, 0);

    private final String code;
    private final boolean day;
    private final boolean month;
    private final boolean time;
    private final boolean percent;
    private final boolean mask;

    /** Whether a number below 1 is a time of day, although the format is one for dates. */
    private final boolean timeOfDay;

    CellFormat(String written) {
        this(written, false);
    }

    private CellFormat(String written, boolean timeOfDay) {
        this.timeOfDay = timeOfDay;
        code = written.length() > CODE_CHARACTERS_MAX
                ? ""
                : written.split(";", 2)[0].replaceAll("\\[(?![hms]+])[^]]*]", "");
        String signs = code.replaceAll("\"[^\"]*\"|[\\\\_*].", "").toLowerCase(Locale.ROOT);
        time = signs.matches(".*[hs].*") && !signs.equals("standard");
        day = signs.matches(".*(y|d|mmm).*") && !signs.equals("standard");
        month = signs.contains("y") && signs.contains("m") && !signs.contains("d") && !time;
        percent = signs.contains("%");
        mask = signs.matches("[-/ ]*0[-/ 0]*0[-/ ]*");
    }

    /** For a format that shows a date in some regions and a time in others, so that the number must tell. */
    CellFormat orTimeOfDay() {
        return new CellFormat(code, true);
    }

    /**
     * A number cell, rounded to the digits that spreadsheet programs keep. A longer whole number has lost its end, and stays in scientific notation,
     * so that it is known as {@linkplain ImportTable#isShortened shortened}.
     */
    String showStored(BigDecimal stored, boolean from1904) {
        // judged first, because eleven characters can stand for a thousand million digits
        long exponent = stored.signum() == 0 ? 0 : (long) stored.precision() - stored.scale() - 1;
        if (Math.abs(exponent) > EXPONENT_MAX) {
            throw new IllegalArgumentException("a number with the exponent " + exponent);
        }
        BigDecimal number =
                stored.signum() == 0 ? BigDecimal.ZERO : stored.round(SHOWN).stripTrailingZeros();
        return exponent >= DamagedIdentifierDetector.KEPT_DIGITS
                ? number.toString()
                : show(number, from1904 ? DAYS_FROM_1900_TO_1904 : 0);
    }

    /** @param daysLater by how many days the workbook's calendar begins later than the usual one */
    String show(BigDecimal number, int daysLater) {
        double days = number.doubleValue();
        if (days >= (timeOfDay ? 1 : 0) && days <= DAYS_MAX && day) {
            String date = date(days + daysLater);
            if (month && date.endsWith("-01")) {
                // a typed month is stored as its first day
                return date.substring(0, date.lastIndexOf('-'));
            }
            return time && !date.contains(":") ? date + " 00:00:00" : date;
        } else if (days >= 0 && days <= DAYS_MAX && (time || timeOfDay)) {
            long seconds = Math.round(days * DAY_SECONDS);
            return String.format(Locale.ROOT, "%02d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
        } else if (percent) {
            return number.movePointRight(2).toPlainString() + "%";
        }
        return mask && number.scale() <= 0 && number.signum() >= 0
                ? masked(number.toPlainString())
                : number.toPlainString();
    }

    /** The day that spreadsheets mean by this number, with its time if the number has a fraction. */
    public static String date(double days) {
        LocalDateTime at = DAY_ZERO.plusSeconds(Math.round(days * DAY_SECONDS));
        return at.toLocalTime().equals(LocalTime.MIDNIGHT)
                ? at.toLocalDate().toString()
                : at.format(DateTimeFormatter.ISO_LOCAL_DATE_TIME).replace('T', ' ');
    }

    /** Puts digits into a format like {@code "SN-"000000}. */
    private String masked(String digits) {
        StringBuilder shown = new StringBuilder();
        List<Integer> places = new ArrayList<>();
        boolean quoted = false;
        int at = 0;
        while (at < code.length()) {
            char c = code.charAt(at++);
            if (c == '"') {
                quoted = !quoted;
            } else if (!quoted && "\\_*".indexOf(c) >= 0 && at < code.length()) {
                shown.append(c == '\\' ? code.substring(at, at + 1) : "");
                at++;
            } else {
                if (!quoted && c == '0') {
                    places.add(shown.length());
                }
                shown.append(c);
            }
        }
        int left = digits.length();
        for (int i = places.size() - 1; i >= 0 && left > 0; i--) {
            shown.setCharAt(places.get(i), digits.charAt(--left));
        }
        return shown.insert(places.isEmpty() ? 0 : places.getFirst(), digits.substring(0, left))
                .toString();
    }
}
