package com.jitrace.app.consumer.scananalysis;

import org.apache.commons.math3.distribution.BinomialDistribution;

/**
 * How many of some items were checked in one destination: a city outside their territory, or another region of its country.
 *
 * @param checked the items that were checked with a named or located place
 */
public record DestinationCheckShare(int items, int checked) {

    public static final DestinationCheckShare NONE = new DestinationCheckShare(0, 0);

    /** We assume that so many of an honest county dealer's buyers live in one other county of its city. */
    public static final double USUAL_IN_NEXT_COUNTY = 0.2;

    /** Fewer items can be the presents of one buyer. */
    private static final int ITEMS_MIN = 5;

    /** About so many positions are given to the wrong city. */
    private static final double USUAL_SHARE_MIN = 0.03;

    /** Partners that all divert to the same city must not excuse each other. */
    private static final double USUAL_SHARE_MAX = 0.25;

    /** The other partners are assumed to have had this many more checks, so that a few of theirs decide nothing. */
    private static final int ASSUMED_CHECKED = 40;

    private static final int ASSUMED_ITEMS = 2;
    private static final int ASSUMED_ITEMS_IN_CAPITAL = 6;

    /** Honest partners differ too, which many checks would show as a sure difference. */
    private static final double TIMES_USUAL_MIN = 1.5;

    private static final double CHANCE_MAX = 0.002;

    public static int itemsMin(AlertThresholds thresholds) {
        return Math.max(ITEMS_MIN, thresholds.divertedItems());
    }

    /** Returns the share, from 0 to 1, that is expected of an honest partner if other partners have this one. */
    public double asUsual() {
        return asUsual(ASSUMED_ITEMS);
    }

    /** Returns the share that is expected in the capital of their region, where many presents go. */
    public double asUsualInCapital() {
        return asUsual(ASSUMED_ITEMS_IN_CAPITAL);
    }

    private double asUsual(int assumedItems) {
        return Math.clamp(
                (double) (items + assumedItems) / (checked + ASSUMED_CHECKED), USUAL_SHARE_MIN, USUAL_SHARE_MAX);
    }

    /** Returns this share with the weight of fewer observations, because the items of one case travel together. */
    public DestinationCheckShare asTrips(int trips) {
        return trips >= items || trips == 0
                ? this
                : new DestinationCheckShare(trips, Math.toIntExact((long) checked * trips / items));
    }

    public long percent() {
        return 100L * items / checked;
    }

    /** Whether the items are enough for a weak alert, which needs half of the brand's share. */
    public boolean isNoticeable(AlertThresholds thresholds) {
        return items >= itemsMin(thresholds) && 2 * percent() >= thresholds.divertedPercent();
    }

    public boolean reaches(AlertThresholds thresholds) {
        return items >= itemsMin(thresholds) && percent() >= thresholds.divertedPercent();
    }

    /** Whether presents, travellers and wrong positions do not explain so many. */
    public boolean standsOutFrom(double usual) {
        return items > TIMES_USUAL_MIN * usual * checked
                && 1 - new BinomialDistribution(null, checked, usual).cumulativeProbability(items - 1) < CHANCE_MAX;
    }
}
