package com.jitrace.app.consumer.scananalysis;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How strongly a code's checks suggest copies: a running sum of points that forgets half in five weeks, so it splits exactly into its causes.
 * docs/protect/alerts.md has the model and what it finds.
 *
 * @param points by cause, as of the day
 * @param day the last day with a check, and what that day has added
 * @param regions those that were counted as places
 * @param crowdedDays days with checks from at least three sources; they tell many people from one keen owner
 */
public record Score(
        Map<Cause, Double> points, Day day, List<String> regions, int crowdedDays, int secondClaims, Level level) {
    public static final Score ZERO = new Score(Map.of(), new Day(0, 0, 0, false), List.of(), 0, 0, Level.NONE);
    static final int REGIONS_MAX = 50;

    private static final double HALF_LIFE_DAYS = 35;
    private static final double DAY_POINTS_MAX = 45;
    private static final double AMBER_ENDS_BELOW_POINTS = 25;
    private static final int CROWD_CHECKS = 3;
    private static final int SPREAD_REGIONS = 3;
    private static final int RED_CROWDED_DAYS = 10;

    /**
     * @param epochDay days since 1970, UTC
     * @param checks one for each source
     */
    public record Day(long epochDay, int checks, double points, boolean hasRegion) {}

    public Score {
        points = Map.copyOf(points);
        regions = List.copyOf(regions);
    }

    public double points(Cause cause) {
        return points.getOrDefault(cause, 0.0);
    }

    public double total() {
        return shown() + points(Cause.WRONG_INNER_CODE);
    }

    /** The points that may change what consumers read. */
    private double shown() {
        return points(Cause.READER)
                + points(Cause.NEW_PLACE)
                + points(Cause.BEFORE_RELEASE)
                + points(Cause.SECOND_CLAIM);
    }

    /** The score on a later day. An earlier day counts as the last one. */
    public Score on(long epochDay) {
        if (epochDay <= day.epochDay()) {
            return this;
        }
        double kept = Math.pow(0.5, (epochDay - day.epochDay()) / HALF_LIFE_DAYS);
        Map<Cause, Double> faded = new EnumMap<>(Cause.class);
        points.forEach((cause, value) -> faded.put(cause, value * kept));
        boolean ended = level == Level.AMBER && shown() * kept < AMBER_ENDS_BELOW_POINTS;
        return new Score(
                faded, new Day(epochDay, 0, 0, false), regions, crowdedDays, secondClaims, ended ? Level.NONE : level);
    }

    /** The score after one more addition on its day. */
    public Score plus(Addition addition, boolean beforeRelease, Thresholds thresholds) {
        Score added = switch (addition) {
            case Addition.Reader(String region) -> {
                Score read = withReader().withRegion(region);
                yield beforeRelease ? read.with(Cause.BEFORE_RELEASE) : read;
            }
            case Addition.Placed(String region) -> withRegion(region);
            case Addition.Corrected corrected -> this;
            case Addition.HiddenCode.SECOND_CLAIM ->
                new Score(points, day, regions, crowdedDays, secondClaims + 1, level).with(Cause.SECOND_CLAIM);
            case Addition.HiddenCode.WRONG -> with(Cause.WRONG_INNER_CODE);
        };
        return added.withLevel(thresholds);
    }

    /** The same for a source that repeats itself: it adds points, but is not one more person. */
    Score plusRepeated(Addition addition, boolean beforeRelease, Thresholds thresholds) {
        Score added = plus(addition, beforeRelease, thresholds);
        Day next = new Day(day.epochDay(), day.checks(), added.day.points(), added.day.hasRegion());
        return new Score(added.points, next, added.regions, crowdedDays, secondClaims, level).withLevel(thresholds);
    }

    private Score withLevel(Thresholds thresholds) {
        return new Score(points, day, regions, crowdedDays, secondClaims, judged(thresholds));
    }

    private Score withReader() {
        Day next = new Day(day.epochDay(), day.checks() + 1, day.points(), day.hasRegion());
        int crowded = next.checks() == CROWD_CHECKS ? crowdedDays + 1 : crowdedDays;
        return new Score(points, next, regions, crowded, secondClaims, level).with(Cause.READER);
    }

    private Score withRegion(String region) {
        if (region.isEmpty() || day.hasRegion() || regions.contains(region) || regions.size() == REGIONS_MAX) {
            return this;
        }
        Score placed = new Score(
                points,
                new Day(day.epochDay(), day.checks(), day.points(), true),
                Stream.concat(regions.stream(), Stream.of(region)).toList(),
                crowdedDays,
                secondClaims,
                level);
        return regions.isEmpty() ? placed : placed.with(Cause.NEW_PLACE);
    }

    private Score with(Cause cause) {
        double more = Math.min(cause.points(), DAY_POINTS_MAX - day.points());
        Map<Cause, Double> sums = new EnumMap<>(Cause.class);
        sums.putAll(points);
        sums.merge(cause, more, Double::sum);
        Day next = new Day(day.epochDay(), day.checks(), day.points() + more, day.hasRegion());
        return new Score(sums, next, regions, crowdedDays, secondClaims, level);
    }

    private Level judged(Thresholds thresholds) {
        boolean severalPeople =
                crowdedDays >= 2 || (crowdedDays == 1 && regions.size() >= SPREAD_REGIONS) || secondClaims >= 2;
        if (level == Level.RED
                || (!thresholds.redByHand() && shown() >= Thresholds.RED_POINTS && crowdedDays >= RED_CROWDED_DAYS)) {
            return Level.RED;
        } else if (level == Level.AMBER || (shown() >= thresholds.amberPoints() && severalPeople)) {
            return Level.AMBER;
        }
        return total() >= thresholds.alertPoints() ? Level.ALERT : Level.NONE;
    }
}
