package com.jitrace.app.goods.lot;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;

/**
 * The days of a production lot. They are the brand's statement in its own database, so that a typing error can be mended.
 *
 * @param expires the last day on which its goods are sold
 */
public record LotDates(Optional<LocalDate> made, Optional<LocalDate> expires, Optional<LocalDate> bestBefore) {
    public static final LotDates NONE = new LotDates(Optional.empty(), Optional.empty(), Optional.empty());

    /** Each is an ISO day or "". */
    public static LotDates of(String made, String expires, String bestBefore) {
        return new LotDates(day(made), day(expires), day(bestBefore));
    }

    private static Optional<LocalDate> day(String stored) {
        return stored.isEmpty() ? Optional.empty() : Optional.of(LocalDate.parse(stored));
    }

    public static String text(Optional<LocalDate> day) {
        return day.map(LocalDate::toString).orElse("");
    }

    /** These days, and the other's where one is missing. */
    public LotDates or(LotDates other) {
        return new LotDates(made.or(other::made), expires.or(other::expires), bestBefore.or(other::bestBefore));
    }

    /** By the fields of a {@link LotForm}; "" for a missing day. */
    public Map<String, String> texts() {
        return Map.of(LotForm.MADE, text(made), LotForm.EXPIRES, text(expires), LotForm.BEST_BEFORE, text(bestBefore));
    }

    public boolean isExpiredOn(LocalDate day) {
        return expires.filter(day::isAfter).isPresent();
    }
}
