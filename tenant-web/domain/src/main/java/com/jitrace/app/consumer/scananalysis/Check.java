package com.jitrace.app.consumer.scananalysis;

import java.time.LocalDate;
import java.time.YearMonth;

/**
 * A visit that counts.
 *
 * @param epochDay days since 1970, UTC
 * @param guessedRegion ISO 3166-2 region from the address, or ""; it never enters the score
 */
public record Check(CheckedItem item, long epochDay, Addition addition, String guessedRegion, Source source) {

    String month() {
        return YearMonth.from(LocalDate.ofEpochDay(epochDay)).toString();
    }
}
