package com.jitrace.app.text;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A date as packs, bar codes and workbooks show it: one day, or all days of a month. Goods are made on its first day, and expire on its last. */
public record DayParser(LocalDate first, LocalDate last) {
    private static final int CHARACTERS_MAX = 60;
    private static final LocalDate SPREADSHEET_DAY_ZERO = LocalDate.of(1899, 12, 30);
    private static final Pattern CAPTION =
            Pattern.compile("^(?:'|\\(1[157]\\)|(?:exp(?:iry)?|mf[gd]|bb[de]?|mhd|use by|best before|有效期至)[.: ]*)");
    private static final Pattern SPREADSHEET_DAYS = Pattern.compile("([0-9]{5})(?:[.,][0-9]+)?");
    /** YYMMDD, where the day 00 stands for the whole month. */
    private static final Pattern GS1 = Pattern.compile("([0-9]{2})(0[1-9]|1[0-2])([0-9]{2})");

    private static final Pattern DAY_AND_MONTH = Pattern.compile("([0-9]{1,2})[-/]([0-9]{1,2})[-/]([0-9]{2}.*)");
    private static final List<Pattern> MONTHS = List.of(
            Pattern.compile("(?<year>[0-9]{4}) ?[-/.年 ] ?(?<month>[0-9]{1,2}|\\p{L}{3,}) ?(?:月|-00)?"),
            Pattern.compile("(?<year>20[0-9]{2})(?<month>[0-9]{2}|\\p{L}{3,})(?:00)?"),
            Pattern.compile("(?<month>[0-9]{1,2}) ?[-/. ] ?(?<year>[0-9]{4}|[2-9][0-9])"),
            Pattern.compile("(?<month>[0-9]{2})(?<year>20[0-9]{2})"),
            Pattern.compile("(?<month>\\p{L}{3,})[-/., ]*(?<year>[0-9]{4}|[2-9][0-9])"));

    /** What the text can mean: nothing, one date, or two for "01/02/2026". */
    public static List<DayParser> meanings(String typed) {
        if (typed.length() > CHARACTERS_MAX) {
            return List.of();
        }
        String text = CAPTION.matcher(SpellingNormaliser.plain(typed).toLowerCase(Locale.ROOT))
                .replaceFirst("");
        Matcher count = SPREADSHEET_DAYS.matcher(text);
        if (count.matches()) {
            LocalDate day = SPREADSHEET_DAY_ZERO.plusDays(Integer.parseInt(count.group(1)));
            return List.of(new DayParser(day, day));
        }
        String written = GS1.matcher(text).matches() ? GS1.matcher(text).replaceFirst("20$1-$2-$3") : text;
        return MONTHS.stream()
                .map(form -> form.matcher(written))
                .filter(Matcher::matches)
                .flatMap(month -> DateTimeInput.day(month.group("year"), month.group("month"), "1"))
                .findFirst()
                .map(first -> List.of(new DayParser(first, first.plusMonths(1).minusDays(1))))
                .orElseGet(() -> DateTimeInput.meanings(written).stream()
                        .map(time -> new DayParser(time.day(), time.day()))
                        .toList());
    }

    /** Rewrites "01/02/2026" so that it has one meaning, if the other dates of its file show whether day or month comes first. */
    public static UnaryOperator<String> inTheOrderOf(Stream<String> dates) {
        List<Boolean> dayFirst = dates.map(DAY_AND_MONTH::matcher)
                .filter(Matcher::matches)
                .filter(date -> isNoMonth(date.group(1)) != isNoMonth(date.group(2)))
                .map(date -> isNoMonth(date.group(1)))
                .distinct()
                .toList();
        return typed -> dayFirst.size() == 1 && DAY_AND_MONTH.matcher(typed).matches()
                ? DAY_AND_MONTH.matcher(typed).replaceFirst(dayFirst.getFirst() ? "$1.$2.$3" : "$2.$1.$3")
                : typed;
    }

    private static boolean isNoMonth(String number) {
        return Integer.parseInt(number) > Month.DECEMBER.getValue();
    }

    public boolean includes(LocalDate day) {
        return !day.isBefore(first) && !day.isAfter(last);
    }
}
