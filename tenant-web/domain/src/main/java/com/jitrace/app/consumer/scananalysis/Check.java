package com.jitrace.app.consumer.scananalysis;

import java.time.LocalDate;
import java.time.YearMonth;

/**
 * A visit that counts.
 *
 * @param epochDay days since 1970, UTC
 * @param guessedRegion ISO 3166-2 region from the address, or ""; it never enters the score
 */
public record Check(CheckedItem item, long epochDay, Addition addition, String guessedRegion) {
    /** The region that the consumer named, or "". */
    String namedRegion() {
        return switch (addition) {
            case Addition.Reader(String region) -> region;
            case Addition.Placed(String region) -> region;
            case Addition.HiddenCode typed -> "";
        };
    }

    String month() {
        return YearMonth.from(LocalDate.ofEpochDay(epochDay)).toString();
    }
}
