package com.jitrace.app.governance.legal;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A company's number in its country's register. One in the form of China's unified social credit code (统一社会信用代码, GB 32100-2015) must have the
 * right check character; others are taken as typed.
 */
public final class CompanyRegistrationNumber {
    private static final int CHARACTERS_MAX = 40;
    private static final Pattern ANY = Pattern.compile("[\\p{L}\\p{N} .,/()-]{0," + CHARACTERS_MAX + "}");
    private static final Pattern CREDIT_CODE = Pattern.compile("[0-9A-Z]{2}[0-9]{6}[0-9A-Z]{10}");
    private static final Pattern CREDIT_CODE_OF_WRONG_LENGTH =
            Pattern.compile("9[123][0-9]{6}[0-9A-Z]{9}([0-9A-Z]{2})?");
    private static final String SYMBOLS = "0123456789ABCDEFGHJKLMNPQRTUWXY";

    private CompanyRegistrationNumber() {}

    /** Without full-width characters; a credit code also in capitals and without blanks. */
    public static String tidy(String typed) {
        String plain = Normalizer.normalize(typed, Normalizer.Form.NFKC).strip();
        String compact = plain.replaceAll("[ -]", "").toUpperCase(Locale.ROOT);
        return CREDIT_CODE.matcher(compact).matches() ? compact : plain;
    }

    /** The key of the text that says what to correct in a tidy number. An empty one has no fault. */
    public static Optional<String> fault(String number) {
        if (CREDIT_CODE.matcher(number).matches()) {
            return hasRightCheck(number) ? Optional.empty() : Optional.of("registration.check-bad");
        }
        if (CREDIT_CODE_OF_WRONG_LENGTH.matcher(number).matches()) {
            return Optional.of("registration.check-bad");
        }
        return ANY.matcher(number).matches() ? Optional.empty() : Optional.of("registration.bad");
    }

    /** The weights are the powers of 3, modulo 31. */
    private static boolean hasRightCheck(String code) {
        int sum = 0;
        int weight = 1;
        for (int at = 0; at < code.length() - 1; at++) {
            int value = SYMBOLS.indexOf(code.charAt(at));
            if (value < 0) {
                return false;
            }
            sum += value * weight;
            weight = weight * 3 % SYMBOLS.length();
        }
        return code.charAt(code.length() - 1) == SYMBOLS.charAt(Math.floorMod(-sum, SYMBOLS.length()));
    }
}
