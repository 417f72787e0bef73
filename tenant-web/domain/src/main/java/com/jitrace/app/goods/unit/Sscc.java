package com.jitrace.app.goods.unit;

import com.jitrace.app.goods.code.ScannedLabelText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The number on a logistic unit's label: 18 digits, the last a check digit (GS1 General Specifications 7.9.1). */
public record Sscc(String value) {
    public static final int DIGITS = 18;
    private static final Pattern PLAIN = Pattern.compile("[0-9]{" + DIGITS + "}");

    /** With thousands separators or empty decimals, and perhaps without its leading zeros. */
    private static final Pattern AS_NUMBER =
            Pattern.compile("([0-9]{16,18}(?=[.,])|[0-9]{1,3}([,.'’\\p{Z}])[0-9]{3}(?:\\2[0-9]{3}){4})(?:[.,]00?)?");

    /** Spreadsheets keep 15 digits of a number. */
    private static final Pattern CUT = Pattern.compile("[0-9]{15}000|[0-9][.,][0-9]+[eE]\\+?1[67]");

    public Sscc {
        if (!fits(value)) {
            throw new IllegalArgumentException("not an SSCC: " + value);
        }
    }

    /** Reads typed or scanned text, with or without the application identifier (00), a link, or a formatted number. */
    public static Optional<Sscc> read(String typed) {
        return digits(typed).filter(Sscc::fits).map(Sscc::new);
    }

    /** Whether it has the form of an SSCC; the check digit may be wrong. */
    public static boolean isMeant(String typed) {
        return digits(typed).isPresent();
    }

    /** Whether it is no SSCC, but what a spreadsheet leaves of one that it has taken for a number. */
    public static boolean isCut(String cell) {
        return (CUT.matcher(cell).matches() || AS_NUMBER.matcher(cell).matches())
                && read(cell).isEmpty();
    }

    /** Adds the check digit to these 17 digits. */
    public static Sscc withCheck(String digits) {
        for (int check = 0; check < 10; check++) {
            if (fits(digits + check)) {
                return new Sscc(digits + check);
            }
        }
        throw new IllegalArgumentException("not the first 17 digits of an SSCC: " + digits);
    }

    private static Optional<String> digits(String typed) {
        return Optional.of(
                        PLAIN.matcher(typed).matches()
                                ? typed
                                : ScannedLabelText.of(typed).sscc())
                .filter(digits -> !digits.isEmpty())
                .or(() -> digitsOfNumber(typed));
    }

    /** A number that ends in 000 is refused, because the check digit fits one in ten of those that were cut. */
    private static Optional<String> digitsOfNumber(String typed) {
        return Optional.of(AS_NUMBER.matcher(typed))
                .filter(Matcher::matches)
                .map(number -> number.group(1).replaceAll("[^0-9]", ""))
                .filter(digits -> fits(digits) && !CUT.matcher(digits).matches());
    }

    private static boolean fits(String digits) {
        if (!PLAIN.matcher(digits).matches()) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < DIGITS; i++) {
            sum += (digits.charAt(i) - '0') * (i % 2 == 0 ? 3 : 1);
        }
        return sum % 10 == 0;
    }
}
