package com.jitrace.app.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    private static final Pattern WITH_UNIT = Pattern.compile("(.*[0-9]万?) ?(\\p{L}+2?)");
    private static final String TEN_THOUSAND = "万";

    private NumberParser() {}

    /**
     * What the text can mean: nothing, one number, or two for "1,234" and "1.234", the smaller one first.
     *
     * @param unit may follow the number, also by its first word ("%" for "% vol"); or ""
     */
    public static List<BigDecimal> meanings(String typed, String unit) {
        if (typed.length() > CHARACTERS_MAX) {
            return List.of();
        }
        String text = withoutUnit(SpellingNormaliser.plain(typed), SpellingNormaliser.plain(unit));
        if (text.endsWith(TEN_THOUSAND)) {
            return meanings(text.substring(0, text.length() - 1), "").stream()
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

    /** The same, but it may be written in another {@link ConvertibleUnit} of the same kind: "15000 mAh" is 15 in Ah. */
    public static List<BigDecimal> converted(String typed, String unit) {
        List<BigDecimal> plain = meanings(typed, unit);
        if (!plain.isEmpty() || typed.length() > CHARACTERS_MAX) {
            return plain;
        }
        Matcher amount = WITH_UNIT.matcher(SpellingNormaliser.plain(typed));
        return amount.matches()
                ? ConvertibleUnit.factor(amount.group(2), unit).stream()
                        .flatMap(
                                factor -> meanings(amount.group(1), "").stream().map(factor::multiply))
                        .toList()
                : List.of();
    }

    /** Also with a currency or unit. */
    public static boolean isNegative(String typed) {
        return !typed.isEmpty()
                && typed.length() <= CHARACTERS_MAX
                && NEGATIVE.matcher(SpellingNormaliser.plain(typed)).matches();
    }

    /** A number of things, below a thousand million. It has no decimals, so "1,000" and "1.000" are a thousand. */
    public static Optional<Integer> count(String typed) {
        return converted(typed, "").reversed().stream()
                .map(number -> number.stripTrailingZeros().toPlainString())
                .filter(digits -> digits.matches("[0-9]{1,9}"))
                .findFirst()
                .map(Integer::valueOf);
    }

    private static String withoutUnit(String text, String unit) {
        // "1" is the unit of plain numbers
        return Stream.concat(
                        Stream.of(unit, unit.replace(" ", ""), unit.split(" ", 2)[0]), ConvertibleUnit.namesOf(unit))
                .filter(form -> !form.isEmpty() && !Character.isDigit(form.charAt(0)) && text.endsWith(form))
                .findFirst()
                .map(form -> text.substring(0, text.length() - form.length()).strip())
                .orElse(text);
    }
}
