package com.jitrace.app.geo;

import java.util.ArrayList;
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
}
