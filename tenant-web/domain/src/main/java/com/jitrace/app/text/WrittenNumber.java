package com.jitrace.app.text;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads decimal numbers with a point or a comma, grouped digits, a sign and an exponent. */
public final class WrittenNumber {
    private static final int CHARACTERS_MAX = 60;
    private static final Pattern UNGROUPED =
            Pattern.compile("[+-]?(?:[0-9]+|[0-9]*[.,][0-9]+)(?:[eE][+-]?[0-9]{1,2})?");
    private static final Pattern GROUPED =
            Pattern.compile("([+-]?[1-9][0-9]{0,2}([.,'’ ])[0-9]{3}(?:\\2[0-9]{3})*)(?:(?!\\2)[.,]([0-9]+))?");

    private static final Pattern METRIC = Pattern.compile("([mk]?)(Ah|Wh|W|V|g|Ω)");
    private static final Map<String, Integer> POWERS = Map.of("m", -3, "", 0, "k", 3);

    private WrittenNumber() {}

    /**
     * What the text can mean: nothing, one number, or two for "1,234" and "1.234", the smaller one first.
     *
     * @param unit may follow the number, also by its first word ("%" for "% vol"); or ""
     */
    public static List<BigDecimal> meanings(String typed, String unit) {
        if (typed.length() > CHARACTERS_MAX) {
            return List.of();
        }
        String text = withoutUnit(Spelling.plain(typed), Spelling.plain(unit));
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

    /** The same, but a mass or an electrical value may be written with another prefix: "15000 mAh" is 15 in Ah. */
    public static List<BigDecimal> converted(String typed, String unit) {
        List<BigDecimal> plain = meanings(typed, unit);
        Matcher wanted = METRIC.matcher(Spelling.plain(unit));
        if (!plain.isEmpty() || !wanted.matches()) {
            return plain;
        }
        return POWERS.entrySet().stream()
                .flatMap(prefix -> meanings(typed, prefix.getKey() + wanted.group(2)).stream()
                        .map(number ->
                                number.scaleByPowerOfTen(prefix.getValue() - POWERS.getOrDefault(wanted.group(1), 0))))
                .toList();
    }

    /** A number of things, below a thousand million. It has no decimals, so "1,000" and "1.000" are a thousand. */
    public static Optional<Integer> count(String typed) {
        return meanings(typed, "").reversed().stream()
                .map(number -> number.stripTrailingZeros().toPlainString())
                .filter(digits -> digits.matches("[0-9]{1,9}"))
                .findFirst()
                .map(Integer::valueOf);
    }

    private static String withoutUnit(String text, String unit) {
        // "1" is the unit of plain numbers
        return Stream.of(unit, unit.replace(" ", ""), unit.split(" ", 2)[0])
                .filter(form -> !form.isEmpty() && !Character.isDigit(form.charAt(0)) && text.endsWith(form))
                .findFirst()
                .map(form -> text.substring(0, text.length() - form.length()).strip())
                .orElse(text);
    }
}
