package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.CheckLocation;
import java.time.LocalDate;
import java.time.YearMonth;

/**
 * A visit that counts.
 *
 * @param epochDay days since 1970, UTC
 * @param guessedRegion ISO 3166-2 region from the address, or ""; it never enters the score
 * @param location the place in the region of the addition. Only that region is scored, so that two cities of a province make no item look copied.
 * @param afterOpening whether somebody else had opened the item
 */
public record CountedCheck(
        CheckedItem item,
        long epochDay,
        CheckCountIncrement addition,
        String guessedRegion,
        SourceNetwork source,
        CheckLocation location,
        boolean afterOpening) {

    public CountedCheck(
            CheckedItem item,
            long epochDay,
            CheckCountIncrement addition,
            String guessedRegion,
            SourceNetwork source,
            CheckLocation location) {
        this(item, epochDay, addition, guessedRegion, source, location, false);
    }

    /** A check of which no more than the region is known. */
    public CountedCheck(
            CheckedItem item, long epochDay, CheckCountIncrement addition, String guessedRegion, SourceNetwork source) {
        this(item, epochDay, addition, guessedRegion, source, CheckLocation.named(addition.region()));
    }

    String month() {
        return YearMonth.from(LocalDate.ofEpochDay(epochDay)).toString();
    }
}
