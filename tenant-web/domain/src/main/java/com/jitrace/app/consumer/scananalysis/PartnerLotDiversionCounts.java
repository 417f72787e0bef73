package com.jitrace.app.consumer.scananalysis;

/**
 * How many items of one partner's lot, or of several of its lots, were checked with a place before their sale, and how many of them outside the partner's territory. One item
 * outside says nothing, because goods go by post and people pick wrong cities; a share of a lot does.
 *
 * @param namedAbroad those of {@code namedOutside} that were in a country without any of that territory
 * @param guessedAbroad the same for {@code guessedOutside}
 */
public record PartnerLotDiversionCounts(
        int named, int namedOutside, int namedAbroad, int guessed, int guessedOutside, int guessedAbroad) {
    /** Honest goods often reach the next province and seldom another country, so a share at home must be surer. In standard deviations. */
    private static final double MARGIN_AT_HOME = 3;

    private static final double MARGIN_ABROAD = 0.25;

    /** Presents scatter too. */
    public static final int SCATTERED_ITEMS_MIN = 20;

    /** Addresses often name the wrong province, so guessed places need this many times the items, and half of the lot. */
    private static final int GUESSED_ITEMS_FACTOR = 5;

    private static final int GUESSED_PERCENT_MIN = 50;

    /** A guessed country is mostly right, but VPNs and travellers put some items of each lot abroad. */
    private static final double MARGIN_GUESSED_ABROAD = 3;

    private static final int GUESSED_ABROAD_ITEMS_FACTOR = 2;

    /** Whether the places that consumers named show a diversion to other countries. Within a country, a {@link DestinationCheckShare} shows it. */
    public boolean isDiverted(AlertThresholds thresholds) {
        return reaches(namedAbroad, MARGIN_ABROAD, thresholds);
    }

    /** Whether many items were outside the territory, wherever. */
    public boolean isScattered(AlertThresholds thresholds) {
        return namedOutside >= SCATTERED_ITEMS_MIN && reaches(namedOutside, MARGIN_AT_HOME, thresholds);
    }

    private boolean reaches(int items, double margin, AlertThresholds thresholds) {
        return items >= thresholds.divertedItems()
                && leastPercent(items, named, margin) >= thresholds.divertedPercent();
    }

    /** Whether the guessed countries show one. */
    public boolean isDivertedAbroad(AlertThresholds thresholds) {
        return guessedAbroad >= GUESSED_ABROAD_ITEMS_FACTOR * thresholds.divertedItems()
                && leastPercent(guessedAbroad, guessed, MARGIN_GUESSED_ABROAD) >= thresholds.divertedPercent();
    }

    /** Whether the guessed regions point to one. */
    public boolean seemsDiverted(AlertThresholds thresholds) {
        return guessedOutside >= GUESSED_ITEMS_FACTOR * thresholds.divertedItems()
                && leastPercent(guessedOutside, guessed, MARGIN_AT_HOME)
                        >= Math.max(GUESSED_PERCENT_MIN, thresholds.divertedPercent());
    }

    /** The lower end of Wilson's score interval, because a share of few items reaches any threshold by chance. */
    static double leastPercent(int some, int all, double margin) {
        double square = margin * margin;
        double spread = margin * Math.sqrt((double) some * (all - some) / all + square / 4);
        return 100 * (some + square / 2 - spread) / (all + square);
    }
}
