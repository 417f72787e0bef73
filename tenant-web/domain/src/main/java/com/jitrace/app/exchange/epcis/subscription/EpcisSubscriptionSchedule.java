package com.jitrace.app.exchange.epcis.subscription;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalUnit;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The times of a scheduled subscription, in the subscriber's time zone; EPCIS 2.0, 8.2.5.3, leaves the zone to the service. A field that is left out allows each value, except that the second is then 0. */
final class EpcisSubscriptionSchedule {
    private static final Map<String, ChronoField> FIELDS = Map.of(
            "second",
            ChronoField.SECOND_OF_MINUTE,
            "minute",
            ChronoField.MINUTE_OF_HOUR,
            "hour",
            ChronoField.HOUR_OF_DAY,
            "dayOfMonth",
            ChronoField.DAY_OF_MONTH,
            "month",
            ChronoField.MONTH_OF_YEAR,
            "dayOfWeek",
            ChronoField.DAY_OF_WEEK);
    private static final Pattern ELEMENT = Pattern.compile("(?:\\*|\\[?(\\d{1,2})(?:-(\\d{1,2}))?]?)(?:/([1-9]\\d?))?");
    /** Within so many years, the 29th of February falls on each day of the week. */
    private static final int YEARS_MAX = 40;

    private final Map<ChronoField, BitSet> allowed = new EnumMap<>(ChronoField.class);

    EpcisSubscriptionSchedule(JsonObject schedule) {
        allow("second", "0");
        schedule.forEach((name, value) -> allow(name, EpcisEvent.textOf(value)));
    }

    private void allow(String name, String list) {
        ChronoField field = FIELDS.get(name);
        if (field == null) {
            throw wrong("A schedule has the fields " + new TreeSet<>(FIELDS.keySet()) + ", not " + name + ".");
        }
        BitSet values = new BitSet();
        for (String written : list.split(",", -1)) {
            Matcher element = ELEMENT.matcher(written.strip());
            if (!element.matches()) {
                throw wrong("Write " + name + " like 5,[10-12] or */15.");
            }
            long first = number(element.group(1), field.range().getMinimum());
            long last = number(
                    element.group(2),
                    element.group(1) == null || element.group(3) != null
                            ? field.range().getMaximum()
                            : first);
            if (first > last
                    || !field.range().isValidValue(first)
                    || !field.range().isValidValue(last)) {
                throw wrong(name + " has the values " + field.range() + ".");
            }
            for (long value = first; value <= last; value += number(element.group(3), 1)) {
                values.set((int) value);
            }
        }
        allowed.put(field, values);
    }

    private static long number(@Nullable String digits, long otherwise) {
        return digits == null ? otherwise : Long.parseLong(digits);
    }

    /** The first of its times after this one, in milliseconds since 1970. A time that a change of the clocks skips comes later by as much. */
    long next(long after, ZoneId zone) {
        ZonedDateTime start = Instant.ofEpochMilli(after).atZone(zone);
        LocalDateTime time = start.toLocalDateTime().withNano(0).plusSeconds(1);
        LocalDateTime end = time.plusYears(YEARS_MAX);
        while (time.isBefore(end)) {
            Optional<TemporalUnit> skipped = unitToSkip(time);
            if (skipped.isEmpty()) {
                return ZonedDateTime.ofLocal(time, zone, start.getOffset())
                        .toInstant()
                        .toEpochMilli();
            }
            time = time.truncatedTo(skipped.get()).plus(1, skipped.get());
        }
        throw wrong("No day fits this schedule.");
    }

    private Optional<TemporalUnit> unitToSkip(LocalDateTime time) {
        return allowed.entrySet().stream()
                .filter(one -> !one.getValue().get(time.get(one.getKey())))
                .map(one -> one.getKey().isDateBased()
                        ? ChronoUnit.DAYS
                        : one.getKey().getBaseUnit())
                .max(Comparator.comparing(TemporalUnit::getDuration));
    }

    static EpcisException wrong(String detail) {
        return new EpcisException(EpcisException.Kind.SUBSCRIPTION, detail);
    }
}
