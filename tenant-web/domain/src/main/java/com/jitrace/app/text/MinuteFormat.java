package com.jitrace.app.text;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;

/** Formats a time, the same in every language: 2026-11-25 04:30 UTC. */
public final class MinuteFormat {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    private static final Pattern OFFSET_PADDING = Pattern.compile("(?<=^[+-])0|Z|:00$");

    private MinuteFormat() {}

    /** @param millis since 1970, UTC */
    public static String of(long millis) {
        return of(millis, ZoneOffset.UTC);
    }

    /** Like 2026-11-25 12:30 UTC+8. */
    public static String of(long millis, ZoneId zone) {
        ZonedDateTime time = Instant.ofEpochMilli(millis).atZone(zone);
        return CLOCK.format(time) + " UTC"
                + OFFSET_PADDING.matcher(time.getOffset().getId()).replaceAll("");
    }
}
