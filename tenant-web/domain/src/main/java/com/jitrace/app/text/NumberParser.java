package com.jitrace.app.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads decimal numbers with a point or a comma, grouped digits, a sign and an exponent. */
public final class NumberParser {
    private static final int CHARACTERS_MAX = 60;
    private static final Pattern UNGROUPED =
            Pattern.compile("[+-]?(?:[0-9]+|[0-9]*[.,][0-9]+)(?:[eE][+-]?[0-9]{1,2})?");
    private static final Pattern GROUPED =
            Pattern.compile("([+-]?[1-9][0-9]{0,2}([.,'’ ])[0-9]{3}(?:\\2[0-9]{3})*)(?:(?!\\2)[.,]([0-9]+))?");

    /** Accountants write a negative number in brackets, or with the sign behind it. */
    private static final Pattern NEGATIVE =
            Pattern.compile("[^0-9]*-[^0-9]*[0-9.,' ]*[1-9][^-]*|[^0-9]*\\([^0-9]*[0-9.,' ]*[1-9].*|.*[1-9].*-");

    private static final Pattern PIECES = Pattern.compile("(?iu) ?(pcs|pc|pieces?|ea|stk|stück|[个件只支枚张瓶套台颗片])$");
    private static final String TEN_THOUSAND = "万";

    private NumberParser() {}

    /** What the text can mean: nothing, one number, or two for "1,234" and "1.234", the smaller one first. */
    public static List<BigDecimal> meanings(String typed) {
        if (typed.length() > CHARACTERS_MAX) {
            return List.of();
        }
        String text = SpellingNormaliser.plain(typed);
        if (text.endsWith(TEN_THOUSAND)) {
            return meanings(text.substring(0, text.length() - 1).strip()).stream()
                    .limit(1)
                    .map(number -> number.scaleByPowerOfTen(4))
                    .toList();
        }
        List<BigDecimal> meanings = new ArrayList<>();
        if (UNGROUPED.matcher(text).matches()) {
            meanings.add(new BigDecimal(text.replace(',', '.')));
        }
        Matcher grouped = GROUPED.matcher(text);
        if (grouped.matches()) {
            meanings.add(new BigDecimal(grouped.group(1).replace(grouped.group(2), "")
                    + (grouped.group(3) == null ? "" : "." + grouped.group(3))));
        }
        return meanings;
    }

    /** The same, but a word for pieces may follow: "12 pcs". */
    public static List<BigDecimal> pieces(String typed) {
        return typed.length() > CHARACTERS_MAX
                ? List.of()
                : meanings(PIECES.matcher(SpellingNormaliser.plain(typed)).replaceFirst(""));
    }

    public static boolean isWordForPieces(String word) {
        return PIECES.matcher(word).matches();
    }

    /** Also with a currency or unit. */
    public static boolean isNegative(String typed) {
        return !typed.isEmpty()
                && typed.length() <= CHARACTERS_MAX
                && NEGATIVE.matcher(SpellingNormaliser.plain(typed)).matches();
    }

    /** A number of things, below a thousand million. It has no decimals, so "1,000" and "1.000" are a thousand. */
    public static Optional<Integer> count(String typed) {
        return pieces(typed).reversed().stream()
                .map(number -> number.stripTrailingZeros().toPlainString())
                .filter(digits -> digits.matches("[0-9]{1,9}"))
                .findFirst()
                .map(Integer::valueOf);
    }
}
