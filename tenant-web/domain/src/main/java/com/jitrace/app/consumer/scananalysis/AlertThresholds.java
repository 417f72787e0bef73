package com.jitrace.app.consumer.scananalysis;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * From where a brand wants to be told.
 *
 * @param alertPoints from which a code is on the brand's list
 * @param amberPoints from which consumers can be warned
 * @param redByHand whether a page turns red only when a person marks the code as copied
 * @param divertedItems how many items of a partner's lot must have been checked outside its territory
 * @param divertedPercent their least share among the lot's items that were checked with a place
 */
public record AlertThresholds(
        int alertPoints, int amberPoints, boolean redByHand, int divertedItems, int divertedPercent) {
    public static final int ALERT_POINTS_MIN = 10;

    /** More than one day can add, so that no one can turn an honest item amber in an afternoon. */
    public static final int AMBER_POINTS_MIN = 50;

    public static final int RED_POINTS = 200;
    public static final int DIVERTED_ITEMS_MAX = 1_000;

    /** A share must be passed by a margin, which a higher one would leave no room for. */
    public static final int DIVERTED_PERCENT_MAX = 80;

    public static final AlertThresholds DEFAULT = new AlertThresholds(35, AMBER_POINTS_MIN, false, 3, 20);

    /** The names of the components whose values are out of range. */
    public List<String> faults() {
        return Stream.of(
                        Map.entry("alertPoints", ALERT_POINTS_MIN <= alertPoints && alertPoints <= amberPoints),
                        Map.entry("amberPoints", AMBER_POINTS_MIN <= amberPoints && amberPoints <= RED_POINTS),
                        Map.entry("divertedItems", 1 <= divertedItems && divertedItems <= DIVERTED_ITEMS_MAX),
                        Map.entry("divertedPercent", 1 <= divertedPercent && divertedPercent <= DIVERTED_PERCENT_MAX))
                .filter(inRange -> !inRange.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
