package com.jitrace.app.geo;

import com.ibm.icu.util.TimeZone;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The time zone of a region, and the day that it is there. */
public final class TimeZones {
    /** By region or country. */
    private static final Map<String, ZoneId> LISTED = load();

    private static final Map<String, ZoneId> OF_COUNTRIES = new ConcurrentHashMap<>();

    private TimeZones() {}

    /** @param region ISO 3166-2; "" and unknown countries have UTC */
    public static ZoneId of(String region) {
        if (region.length() < 2) {
            return ZoneOffset.UTC;
        }
        return LISTED.getOrDefault(region, OF_COUNTRIES.computeIfAbsent(region.substring(0, 2), TimeZones::ofCountry));
    }

    /** @param millis since 1970 */
    public static LocalDate day(long millis, String region) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), of(region));
    }

    private static ZoneId ofCountry(String country) {
        return Optional.ofNullable(LISTED.get(country))
                .or(() ->
                        TimeZone.getAvailableIDs(TimeZone.SystemTimeZoneType.CANONICAL_LOCATION, country, null).stream()
                                .map(id -> Objects.requireNonNullElse(TimeZone.getIanaID(id), id))
                                .filter(ZoneId.getAvailableZoneIds()::contains)
                                .findFirst()
                                .map(ZoneId::of))
                .orElse(ZoneOffset.UTC);
    }

    private static Map<String, ZoneId> load() {
        Map<String, ZoneId> zones = new HashMap<>();
        try (BufferedReader file = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(TimeZones.class.getResourceAsStream("time-zones.txt")),
                StandardCharsets.UTF_8))) {
            file.lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.split(" ", -1)))
                    .forEach(words -> {
                        ZoneId zone = ZoneId.of(words.get(1));
                        zones.putIfAbsent(words.getFirst(), zone);
                        words.stream().skip(2).forEach(region -> zones.put(words.getFirst() + "-" + region, zone));
                    });
        } catch (IOException e) {
            throw new UncheckedIOException("the time zones cannot be read", e);
        }
        return Map.copyOf(zones);
    }
}
