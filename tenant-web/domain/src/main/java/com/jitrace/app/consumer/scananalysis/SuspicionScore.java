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
public record SuspicionScore(
        Map<ScoreCause, Double> points,
        Day day,
        List<String> regions,
        int crowdedDays,
        int secondClaims,
        SuspicionLevel level) {
    public static final SuspicionScore ZERO =
            new SuspicionScore(Map.of(), new Day(0, 0, 0, false), List.of(), 0, 0, SuspicionLevel.NONE);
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

    public SuspicionScore {
        points = Map.copyOf(points);
        regions = List.copyOf(regions);
    }

    public double points(ScoreCause cause) {
        return points.getOrDefault(cause, 0.0);
    }

    public double total() {
        return shown() + points(ScoreCause.WRONG_INNER_CODE);
    }

    /** The points that may change what consumers read. */
    private double shown() {
        return points(ScoreCause.READER)
                + points(ScoreCause.NEW_PLACE)
                + points(ScoreCause.BEFORE_RELEASE)
                + points(ScoreCause.SECOND_CLAIM);
    }

    /** The score on a later day. An earlier day counts as the last one. */
    public SuspicionScore on(long epochDay) {
        if (epochDay <= day.epochDay()) {
            return this;
        }
        double kept = Math.pow(0.5, (epochDay - day.epochDay()) / HALF_LIFE_DAYS);
        Map<ScoreCause, Double> faded = new EnumMap<>(ScoreCause.class);
        points.forEach((cause, value) -> faded.put(cause, value * kept));
        boolean ended = level == SuspicionLevel.AMBER && shown() * kept < AMBER_ENDS_BELOW_POINTS;
        return new SuspicionScore(
                faded,
                new Day(epochDay, 0, 0, false),
                regions,
                crowdedDays,
                secondClaims,
                ended ? SuspicionLevel.NONE : level);
    }

    /** The score after one more addition on its day. */
    public SuspicionScore plus(CheckCountIncrement addition, boolean beforeRelease, AlertThresholds thresholds) {
        SuspicionScore added = switch (addition) {
            case CheckCountIncrement.Reader(String region) -> {
                SuspicionScore read = withReader().withRegion(region);
                yield beforeRelease ? read.with(ScoreCause.BEFORE_RELEASE) : read;
            }
            case CheckCountIncrement.Placed(String region) -> withRegion(region);
            case CheckCountIncrement.Corrected corrected -> this;
            case CheckCountIncrement.HiddenCode.SECOND_CLAIM ->
                new SuspicionScore(points, day, regions, crowdedDays, secondClaims + 1, level)
                        .with(ScoreCause.SECOND_CLAIM);
            case CheckCountIncrement.HiddenCode.WRONG -> with(ScoreCause.WRONG_INNER_CODE);
        };
        return added.withLevel(thresholds);
    }

    /** The same for a source that repeats itself: it adds points, but is not one more person. */
    SuspicionScore plusRepeated(CheckCountIncrement addition, boolean beforeRelease, AlertThresholds thresholds) {
        SuspicionScore added = plus(addition, beforeRelease, thresholds);
        Day next = new Day(day.epochDay(), day.checks(), added.day.points(), added.day.hasRegion());
        return new SuspicionScore(added.points, next, added.regions, crowdedDays, secondClaims, level)
                .withLevel(thresholds);
    }

    private SuspicionScore withLevel(AlertThresholds thresholds) {
        return new SuspicionScore(points, day, regions, crowdedDays, secondClaims, judged(thresholds));
    }

    private SuspicionScore withReader() {
        Day next = new Day(day.epochDay(), day.checks() + 1, day.points(), day.hasRegion());
        int crowded = next.checks() == CROWD_CHECKS ? crowdedDays + 1 : crowdedDays;
        return new SuspicionScore(points, next, regions, crowded, secondClaims, level).with(ScoreCause.READER);
    }

    private SuspicionScore withRegion(String region) {
        if (region.isEmpty() || day.hasRegion() || regions.contains(region) || regions.size() == REGIONS_MAX) {
            return this;
        }
        SuspicionScore placed = new SuspicionScore(
                points,
                new Day(day.epochDay(), day.checks(), day.points(), true),
                Stream.concat(regions.stream(), Stream.of(region)).toList(),
                crowdedDays,
                secondClaims,
                level);
        return regions.isEmpty() ? placed : placed.with(ScoreCause.NEW_PLACE);
    }

    private SuspicionScore with(ScoreCause cause) {
        double more = Math.min(cause.points(), DAY_POINTS_MAX - day.points());
        Map<ScoreCause, Double> sums = new EnumMap<>(ScoreCause.class);
        sums.putAll(points);
        sums.merge(cause, more, Double::sum);
        Day next = new Day(day.epochDay(), day.checks(), day.points() + more, day.hasRegion());
        return new SuspicionScore(sums, next, regions, crowdedDays, secondClaims, level);
    }

    private SuspicionLevel judged(AlertThresholds thresholds) {
        boolean severalPeople =
                crowdedDays >= 2 || (crowdedDays == 1 && regions.size() >= SPREAD_REGIONS) || secondClaims >= 2;
        if (level == SuspicionLevel.RED
                || (!thresholds.redByHand()
                        && shown() >= AlertThresholds.RED_POINTS
                        && crowdedDays >= RED_CROWDED_DAYS)) {
            return SuspicionLevel.RED;
        } else if (level == SuspicionLevel.AMBER || (shown() >= thresholds.amberPoints() && severalPeople)) {
            return SuspicionLevel.AMBER;
        }
        return total() >= thresholds.alertPoints() ? SuspicionLevel.ALERT : SuspicionLevel.NONE;
    }
}
