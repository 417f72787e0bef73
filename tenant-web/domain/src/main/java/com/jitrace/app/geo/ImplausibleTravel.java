package com.jitrace.app.geo;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds events on an item's journey that are too far apart for the time between them, so that a place or time must be wrong. The limits allow for
 * wrong clocks and for regions that are known only by the average position of their cities.
 */
public final class ImplausibleTravel {
    /** Faster than any transport, even by air; kilometres per hour. */
    public static final double SPEED_KMH_MAX = 1_000;
    /** Tolerance for the places: the sum of both distances from the middle of the region; kilometres. */
    public static final double REGIONS_KM = 800;
    /** Tolerance for the times: wrong clocks and the waiting time for a block; milliseconds. */
    public static final long CLOCKS_MILLIS = 30 * 60_000;

    /** Faster than goods travel by road, rail or sea; kilometres per hour. */
    public static final double GROUND_SPEED_KMH_MAX = 150;

    private static final long DEVICE_CLOCKS_MILLIS = 2 * 60_000;
    private static final double AROUND_CITY_KM = 60;
    private static final double METRES_PER_KM = 1_000;
    private static final double EARTH_RADIUS_KM = 6_371;
    private static final double HOUR_MILLIS = 3_600_000;
    private static final long MINUTE_MILLIS = 60_000;

    private ImplausibleTravel() {}

    /**
     * An event on the journey.
     *
     * @param region ISO 3166-2, or "" when the entry names no place
     * @param at milliseconds since 1970, UTC
     */
    public record Step(String region, long at) {}

    /**
     * Two events that do not fit together.
     *
     * @param from index in the journey
     * @param to index in the journey, later in the log
     * @param kilometres between the middles of their regions
     * @param minutes between their times, in either order
     */
    public record Jump(int from, int to, long kilometres, long minutes) {}

    /** Compares each event that has a place with the previous one that has a place. */
    public static List<Jump> in(List<Step> way) {
        List<Jump> jumps = new ArrayList<>();
        int before = -1;
        for (int i = 0; i < way.size(); i++) {
            if (way.get(i).region().isEmpty()) {
                continue;
            }
            if (before >= 0) {
                jump(way, before, i).ifPresent(jumps::add);
            }
            before = i;
        }
        return jumps;
    }

    private static Optional<Jump> jump(List<Step> way, int from, int to) {
        Step first = way.get(from);
        Step second = way.get(to);
        if (first.region().equals(second.region())) {
            return Optional.empty();
        }
        long millis = Math.abs(second.at() - first.at());
        return kilometres(first.region(), second.region())
                .filter(km -> km - REGIONS_KM > SPEED_KMH_MAX * (millis + CLOCKS_MILLIS) / HOUR_MILLIS)
                .map(km -> new Jump(from, to, Math.round(km), millis / MINUTE_MILLIS));
    }

    /** The distance between the middles of two regions, of a country the nearest; empty if one has no known city. */
    public static Optional<Double> kilometres(String region, String otherRegion) {
        List<Cities.Point> others = Cities.centres(otherRegion);
        return Cities.centres(region).stream()
                .flatMap(one -> others.stream().map(other -> kilometres(one, other)))
                .min(Double::compare);
    }

    /** The distance along a great circle. */
    static double kilometres(Cities.Point one, Cities.Point other) {
        double north = Math.toRadians(other.latitude() - one.latitude());
        double east = Math.toRadians(other.longitude() - one.longitude());
        double half = Math.pow(Math.sin(north / 2), 2)
                + Math.cos(Math.toRadians(one.latitude()))
                        * Math.cos(Math.toRadians(other.latitude()))
                        * Math.pow(Math.sin(east / 2), 2);
        return 2 * EARTH_RADIUS_KM * Math.asin(Math.min(1, Math.sqrt(half)));
    }

    /** A measured position, with its accuracy in metres and its time in milliseconds since 1970. */
    public record Fix(Cities.Point point, int accuracy, long at) {}

    /** The kilometres between two positions if this speed does not cover them, else 0. */
    public static int jumpKm(Fix one, Fix other, double speedKmh) {
        double km = kilometres(one.point(), other.point());
        double reach = speedKmh * (Math.abs(one.at() - other.at()) + DEVICE_CLOCKS_MILLIS) / HOUR_MILLIS;
        return km - (one.accuracy() + other.accuracy()) / METRES_PER_KM > reach ? (int) Math.round(km) : 0;
    }

    /**
     * How many kilometres a way was from a region at the time of a step there, if this speed does not cover them; else 0. A way that has been in the
     * region fits, because a lorry drives on before its goods are booked in.
     */
    public static int distanceKm(List<Fix> way, Step step, double speedKmh) {
        List<Cities.Point> cities = Cities.in(step.region());
        if (way.isEmpty() || cities.isEmpty()) {
            return 0;
        }
        Fix then = Collections.min(way, Comparator.comparingLong(fix -> Math.abs(fix.at() - step.at())));
        double km = cities.stream()
                .mapToDouble(city -> kilometres(city, then.point()))
                .min()
                .orElseThrow();
        double reach = speedKmh * (Math.abs(then.at() - step.at()) + CLOCKS_MILLIS) / HOUR_MILLIS;
        boolean fits = km - AROUND_CITY_KM <= reach
                || way.stream()
                        .filter(fix -> fix.at() <= step.at())
                        .anyMatch(fix ->
                                cities.stream().anyMatch(city -> kilometres(city, fix.point()) <= AROUND_CITY_KM));
        return fits ? 0 : (int) Math.round(km);
    }
}
