package com.jitrace.app.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A day, with its time and its offset from UTC where they were written. */
public record DateTimeInput(LocalDate day, Optional<LocalTime> time, Optional<ZoneOffset> offset) {
    private static final int CHARACTERS_MAX = 60;
    private static final int CENTURY = 2000;
    private static final Pattern TIMED =
            Pattern.compile("(?<day>.+?)(?:t|,? +|(?<=日))(?<half>上午|下午)? ?(?<hour>\\d{1,2})[:时点h](?<minute>\\d\\d)分?"
                    + "(?::?(?<second>\\d\\d)(?:[.,](?<fraction>\\d{1,9}))?秒?)? ?(?<meridiem>[ap])?(?:\\.?m\\.?|uhr)?"
                    + " ?(?<utc>z|utc|gmt)?(?<offset>[+-]\\d{1,2}(?::?\\d\\d)?)?");
    private static final Pattern YEAR_FIRST =
            Pattern.compile("(\\d{4}) ?[-/.年 ] ?(\\d{1,2}|\\p{L}{3,}) ?[-/.月 ] ?(\\d{1,2}) ?日?");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d{1,2})([-/.]) ?(\\d{1,2})\\2 ?(\\d{4}|\\d\\d)");
    private static final Pattern NAMED =
            Pattern.compile("(\\d{1,2})(?:st|nd|rd|th)?[-./ ]*(?:de )?(\\p{L}+)[-.,/ ]*(?:de )?(\\d{4}|\\d\\d)");
    private static final Pattern MONTH_FIRST = Pattern.compile("^(\\p{L}+)\\.? (\\d{1,2})(?:st|nd|rd|th)?");
    private static final Pattern COMPACT = Pattern.compile("^(\\d{4})(\\d\\d)(\\d\\d)$");
    private static final Map<String, String> MONTHS = months();

    /** What the text can mean: nothing, one time, or two for "01/02/2026". */
    public static List<DateTimeInput> meanings(String typed) {
        if (typed.length() > CHARACTERS_MAX) {
            return List.of();
        }
        String text = SpellingNormaliser.plain(typed).toLowerCase(Locale.ROOT);
        Matcher timed = TIMED.matcher(text);
        if (!timed.matches()) {
            return days(text)
                    .map(day -> new DateTimeInput(day, Optional.empty(), Optional.empty()))
                    .toList();
        }
        try {
            Optional<LocalTime> time = Optional.of(time(timed));
            Optional<ZoneOffset> offset = Optional.ofNullable(timed.group("offset"))
                    .map(ZoneOffset::of)
                    .or(() -> Optional.ofNullable(timed.group("utc")).map(utc -> ZoneOffset.UTC));
            return days(timed.group("day"))
                    .map(day -> new DateTimeInput(day, time, offset))
                    .toList();
        } catch (DateTimeException noSuchTime) {
            return List.of();
        }
    }

    /** A zone like Europe/Berlin or +08:00; empty for an unknown one. */
    public static Optional<ZoneId> zone(String typed) {
        try {
            return Optional.of(ZoneId.of(typed.strip()));
        } catch (DateTimeException unknown) {
            return Optional.empty();
        }
    }

    /** Milliseconds since 1970. A day alone is its noon, or now while that is still to come today. */
    public long millis(ZoneId zone, long now) {
        long millis = day.atTime(time.orElse(LocalTime.NOON))
                .atZone(offset.isPresent() ? offset.get() : zone)
                .toInstant()
                .toEpochMilli();
        return time.isEmpty() && day.equals(LocalDate.ofInstant(Instant.ofEpochMilli(now), zone))
                ? Math.min(millis, now)
                : millis;
    }

    /** The same where the zone may be unknown; empty if this time needs it. The zone is asked for only then. */
    public Optional<Long> millis(Supplier<Optional<ZoneId>> zone, long now) {
        return offset.map(ZoneId.class::cast).or(zone).map(known -> millis(known, now));
    }

    private static LocalTime time(Matcher timed) {
        int hour = Integer.parseInt(timed.group("hour"));
        String half = timed.group("half") == null ? timed.group("meridiem") : timed.group("half");
        if (half != null && hour <= 12) {
            hour = hour % 12 + (half.equals("p") || half.equals("下午") ? 12 : 0);
        }
        String nanos = (Objects.requireNonNullElse(timed.group("fraction"), "") + "000000000").substring(0, 9);
        return LocalTime.of(
                hour,
                Integer.parseInt(timed.group("minute")),
                Integer.parseInt(Objects.requireNonNullElse(timed.group("second"), "0")),
                Integer.parseInt(nanos));
    }

    private static Stream<LocalDate> days(String text) {
        Matcher first = YEAR_FIRST.matcher(COMPACT.matcher(text).replaceFirst("$1-$2-$3"));
        if (first.matches()) {
            return day(first.group(1), first.group(2), first.group(3));
        }
        Matcher last = YEAR_LAST.matcher(text);
        if (last.matches()) {
            Stream<LocalDate> dayFirst = day(last.group(4), last.group(3), last.group(1));
            return last.group(2).equals(".")
                    ? dayFirst
                    : Stream.concat(dayFirst, day(last.group(4), last.group(1), last.group(3)))
                            .distinct();
        }
        Matcher named = NAMED.matcher(MONTH_FIRST.matcher(text).replaceFirst("$2 $1"));
        return named.matches() ? day(named.group(3), named.group(2), named.group(1)) : Stream.empty();
    }

    /** @param month its number or name */
    static Stream<LocalDate> day(String year, String month, String day) {
        try {
            return Stream.of(LocalDate.of(
                    Integer.parseInt(year) + (year.length() == 2 ? CENTURY : 0),
                    Integer.parseInt(
                            Character.isDigit(month.charAt(0))
                                    ? month
                                    : MONTHS.getOrDefault(SpellingNormaliser.fold(month), "0")),
                    Integer.parseInt(day)));
        } catch (DateTimeException noSuchDay) {
            return Stream.empty();
        }
    }

    private static Map<String, String> months() {
        Map<String, String> months = new HashMap<>();
        for (String language : List.of("en", "de", "fr", "es", "it")) {
            for (Month month : Month.values()) {
                for (TextStyle style : List.of(TextStyle.FULL, TextStyle.SHORT)) {
                    months.put(
                            SpellingNormaliser.fold(month.getDisplayName(style, Locale.of(language))),
                            String.valueOf(month.getValue()));
                }
            }
        }
        months.put("mrz", "3"); // as German Excel writes it
        return Map.copyOf(months);
    }
}
