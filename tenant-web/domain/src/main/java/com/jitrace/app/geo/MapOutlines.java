package com.jitrace.app.geo;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The outlines of countries and regions (Natural Earth, public domain), which {@code src/build/outlines.mjs} makes. A file is read at its first use.
 * Each line is {@code code;kind;x;y;left;top;right;bottom;path}.
 */
public final class MapOutlines {
    private static final Map<String, List<MapOutline>> FILES = new ConcurrentHashMap<>();

    private MapOutlines() {}

    /** All countries, coarsely. */
    public static List<MapOutline> world() {
        return FILES.computeIfAbsent("world", MapOutlines::read);
    }

    /** The country itself, without a path, and then its parts; empty for an unknown country. */
    public static List<MapOutline> of(String country) {
        return country.matches("[A-Z]{2}") ? FILES.computeIfAbsent(country, MapOutlines::read) : List.of();
    }

    /** The outline of an ISO 3166 country or region, or else the centre of the region's cities, or of a division. */
    public static Optional<MapOutline> find(String code) {
        return of(code.substring(0, Math.min(2, code.length()))).stream()
                .filter(outline -> outline.code().equals(code))
                .findFirst()
                .or(() -> Regions.known(code) || AdministrativeDivisions.known(code)
                        ? AdministrativeDivisions.centre(code).map(point -> MapOutline.at(code, point))
                        : Optional.empty());
    }

    private static List<MapOutline> read(String name) {
        try (InputStream file = MapOutlines.class.getResourceAsStream("outlines/" + name + ".txt")) {
            return file == null
                    ? List.of()
                    : new String(file.readAllBytes(), StandardCharsets.US_ASCII)
                            .lines()
                            .map(line -> outline(line.split(";", -1)))
                            .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("the outlines of " + name + " cannot be read", e);
        }
    }

    private static MapOutline outline(String[] fields) {
        int[] at = Arrays.stream(fields, 2, 8).mapToInt(Integer::parseInt).toArray();
        return new MapOutline(
                fields[0],
                MapOutline.Kind.valueOf(fields[1]),
                at[0],
                at[1],
                new MapOutline.Box(at[2], at[3], at[4], at[5]),
                fields[8]);
    }
}
