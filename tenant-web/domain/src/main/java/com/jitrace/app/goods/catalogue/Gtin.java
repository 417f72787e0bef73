package com.jitrace.app.goods.catalogue;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A GS1 Global Trade Item Number with its check digit right, kept as 14 digits (GS1 General Specifications, section 7.9). */
public record Gtin(String value) {
    private static final Pattern DIGITS = Pattern.compile("[0-9]{8}|[0-9]{12,14}");
    private static final Pattern THOUSANDS = Pattern.compile("[0-9]{1,3}([.,'’])[0-9]{3}(?:\\1[0-9]{3}){1,3}");

    /** The GS1 prefixes 02, 04 and 20 to 29, for restricted circulation. */
    private static final Pattern IN_STORE = Pattern.compile("0(2|0[24])");

    private static final String INTERNAL = "004";

    public Gtin {
        if (value.length() != 14 || !DIGITS.matcher(value).matches() || !checkDigitFits(value)) {
            throw new IllegalArgumentException("not a GTIN of 14 digits with its check digit: " + value);
        }
    }

    /** Reads a GTIN of 8, 12, 13 or 14 digits or a UPC-E, also grouped or as spreadsheets write numbers; empty when the text is none. */
    public static Optional<Gtin> read(String typed) {
        String bare = SpellingNormaliser.plain(typed).replaceAll("^'|^\\(01\\)|[.,]0{1,2}$|[\\s-]", "");
        String digits = THOUSANDS.matcher(bare).matches() ? bare.replaceAll("[^0-9]", "") : bare;
        if (!DIGITS.matcher(digits).matches()) {
            return Optional.empty();
        }
        // a GTIN-8 that begins with 0 is only for use within one company, so such digits are a UPC-E if they can be
        return Stream.of(digits.length() == 8 && digits.startsWith("0") ? expanded(digits) : digits, digits)
                .map(meant -> "0".repeat(14 - meant.length()) + meant)
                .filter(Gtin::checkDigitFits)
                .findFirst()
                .map(Gtin::new);
    }

    /** A random number under GS1's prefix 04, for use within one company. It is random so that nobody can choose another brand's. */
    static Gtin internal(RandomGenerator random) {
        return withCheck(INTERNAL + String.format(Locale.ROOT, "%010d", random.nextLong(10_000_000_000L)));
    }

    public boolean isInternal() {
        return value.startsWith(INTERNAL);
    }

    /** Adds the check digit to these 13 digits. */
    public static Gtin withCheck(String digits) {
        return IntStream.range(0, 10)
                .mapToObj(check -> digits + check)
                .filter(Gtin::checkDigitFits)
                .map(Gtin::new)
                .findFirst()
                .orElseThrow();
    }

    /** The GTIN-12 of a UPC-E, whose seventh digit says where zeros were left out (section 5.2.2.4). */
    private static String expanded(String upcE) {
        char way = upcE.charAt(6);
        String body = switch (way) {
            case '0', '1', '2' -> upcE.substring(0, 3) + way + "0000" + upcE.substring(3, 6);
            case '3' -> upcE.substring(0, 4) + "00000" + upcE.substring(4, 6);
            case '4' -> upcE.substring(0, 5) + "00000" + upcE.charAt(5);
            default -> upcE.substring(0, 6) + "0000" + way;
        };
        return body + upcE.charAt(7);
    }

    /** Whether one of these GS1 company prefixes (separated by blanks) follows its leading indicator or fill digit. */
    public boolean isUnder(String prefixes) {
        for (String prefix : prefixes.split(" ")) {
            if (!prefix.isEmpty() && (value.startsWith(prefix, 1) || value.startsWith("00" + prefix))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a cell has the GTIN of another product. That of a case of this one is none, nor is a number that a shop gives out itself. */
    public boolean isContradictedBy(String cell) {
        return !cell.isEmpty()
                && !cell.equals(value)
                && read(cell)
                        .filter(other -> !other.value.regionMatches(1, value, 1, 12))
                        .filter(other -> !IN_STORE.matcher(other.value).lookingAt())
                        .isPresent();
    }

    private static boolean checkDigitFits(String digits) {
        int sum = 0;
        for (int i = 0; i < 14; i++) {
            sum += (digits.charAt(i) - '0') * (i % 2 == 0 ? 3 : 1);
        }
        return sum % 10 == 0;
    }

    @Override
    public String toString() {
        return value;
    }
}
