package com.jitrace.app.measurement;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a field or characteristic measures.
 *
 * @param unit in any spelling; "" or "1" for a plain number
 * @param least the smallest value that passes
 * @param most the largest value that passes
 * @param decimals how many can be stored
 * @param possible whether the field can have a number at all
 */
public record MeasuredQuantity(
        String unit,
        Optional<BigDecimal> least,
        Optional<BigDecimal> most,
        int decimals,
        Predicate<BigDecimal> possible) {
    public MeasuredQuantity(String unit, Optional<BigDecimal> least, Optional<BigDecimal> most, int decimals) {
        this(unit, least, most, decimals, any -> true);
    }

    public static MeasuredQuantity withoutLimits(String unit, int decimals) {
        return new MeasuredQuantity(unit, Optional.empty(), Optional.empty(), decimals);
    }

    boolean passes(BigDecimal number) {
        return least.map(limit -> number.compareTo(limit) >= 0).orElse(true)
                && most.map(limit -> number.compareTo(limit) <= 0).orElse(true);
    }

    /** Whether the number is within a factor of ten of a limit. */
    boolean isNearALimit(BigDecimal number) {
        return Stream.concat(least.stream(), most.stream())
                .map(BigDecimal::abs)
                .anyMatch(limit -> number.abs().movePointRight(1).compareTo(limit) > 0
                        && number.abs().movePointLeft(1).compareTo(limit) < 0);
    }
}
