package com.jitrace.app.text;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.ibm.icu.text.DateFormat;
import com.ibm.icu.text.MessageFormat;
import com.ibm.icu.util.TimeZone;
import java.text.Format;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Formats texts and days. Making one of ICU's formats costs more than using it, so each is kept for its next use. */
final class TextFormats {
    private record Key(String pattern, Language language) {}

    /** A format serves one thread at a time, which takes it out. Installed texts and languages bound their number. */
    private static final Map<Key, Format> SPARE = new ConcurrentHashMap<>();

    private static final int CACHED_DAYS_MAX = 5_000;

    private record DayIn(LocalDate day, Language language) {}

    /** ICU's calendar takes long for each day, and pages and lists name the same few days again and again. */
    private static final Cache<DayIn, String> DAYS = Caffeine.newBuilder()
            .maximumSize(CACHED_DAYS_MAX)
            .executor(Runnable::run)
            .build();

    private TextFormats() {}

    static String message(String pattern, Language language, Object[] arguments) {
        return format(new Key(pattern, language), () -> new MessageFormat(pattern, language.formats()), arguments);
    }

    static String day(LocalDate day, Language language) {
        return DAYS.get(
                new DayIn(day, language),
                missing -> date(
                        new Key("day", language),
                        () -> DateFormat.getDateInstance(DateFormat.LONG, language.formats()),
                        day));
    }

    static String month(YearMonth month, Language language) {
        return date(
                new Key("month", language),
                () -> DateFormat.getInstanceForSkeleton(DateFormat.YEAR_MONTH, language.formats()),
                month.atDay(1));
    }

    private static String date(Key key, Supplier<DateFormat> make, LocalDate day) {
        return format(
                key,
                () -> {
                    DateFormat format = make.get();
                    format.setTimeZone(TimeZone.GMT_ZONE);
                    return format;
                },
                day.atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli());
    }

    private static String format(Key key, Supplier<Format> make, Object value) {
        Format format = Objects.requireNonNullElseGet(SPARE.remove(key), make);
        String text = format.format(value);
        SPARE.put(key, format);
        return text;
    }
}
