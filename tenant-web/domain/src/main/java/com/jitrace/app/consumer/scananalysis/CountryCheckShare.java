package com.jitrace.app.consumer.scananalysis;

import org.apache.commons.math3.distribution.BinomialDistribution;

/**
 * How many of some checked items were in one foreign country, or in any.
 *
 * @param country ISO 3166-1, or "" for any
 * @param checked the items that were checked with a place
 */
public record CountryCheckShare(String country, int items, int checked) {
    /** Of honest items, at least this share is expected in each country, however few were seen there so far. */
    private static final double USUAL_SHARE_MIN = 0.01;

    /** A partner with few checks is assumed to have had this many more, of which {@link #ASSUMED_ITEMS} were in the country. */
    private static final int ASSUMED_CHECKED = 40;

    private static final int ASSUMED_ITEMS = 2;

    /** A brand has thousands of pairs of lot and country, so each must be this unlikely. */
    private static final double CHANCE_MAX = 0.000_1;

    private static final int MOST_FROM_ITEMS = 10;
    private static final double MOST_MARGIN = 1;

    public long percent() {
        return 100L * items / checked;
    }

    /** Whether more of a lot was in the country than the partner's other goods explain, with their VPNs, travellers and neighbours. */
    public boolean standsOutFrom(CountryCheckShare others, AlertThresholds thresholds) {
        double usual =
                Math.max(USUAL_SHARE_MIN, (double) (others.items + ASSUMED_ITEMS) / (others.checked + ASSUMED_CHECKED));
        return items > thresholds.divertedItems()
                && 2 * percent() >= thresholds.divertedPercent()
                && items > 2 * usual * checked
                && 1 - new BinomialDistribution(null, checked, usual).cumulativeProbability(items - 1) < CHANCE_MAX;
    }

    /** Whether that is clearly more than half. */
    public boolean isMost() {
        return items >= MOST_FROM_ITEMS && PartnerLotDiversionCounts.leastPercent(items, checked, MOST_MARGIN) > 50;
    }
}
