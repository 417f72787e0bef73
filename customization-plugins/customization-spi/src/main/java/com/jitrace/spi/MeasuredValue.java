package com.jitrace.spi;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A measured value in the form that is stored: a number ({@code 12.5}), a bound ({@code <0.05}, {@code ≥99}), or {@code ND} for "not detected".
 * What lies below a positive bound is an amount, and so is not negative. "Not detected" is compared as zero.
 */
public record MeasuredValue(Relation relation, BigDecimal number) {
    public static final MeasuredValue NOT_DETECTED = new MeasuredValue(Relation.NOT_DETECTED, BigDecimal.ZERO);

    private static final Pattern FORM = Pattern.compile("([<≤>≥]?)(-?[0-9]{1,18}(?:\\.[0-9]{1,15})?)");

    /** How the true value relates to the number. */
    public enum Relation {
        EXACT(""),
        BELOW("<"),
        AT_MOST("≤"),
        ABOVE(">"),
        AT_LEAST("≥"),
        NOT_DETECTED("ND");

        private final String sign;

        Relation(String sign) {
            this.sign = sign;
        }

        /** What is written before the number. */
        public String sign() {
            return sign;
        }

        /** @throws IllegalArgumentException if no relation has this sign */
        public static Relation of(String sign) {
            for (Relation relation : values()) {
                if (relation.sign.equals(sign)) {
                    return relation;
                }
            }
            throw new IllegalArgumentException("not the sign of a bound: " + sign);
        }
    }

    /** Reads what {@link #written} writes; empty for any other text. */
    public static Optional<MeasuredValue> parse(String stored) {
        if (stored.equals(Relation.NOT_DETECTED.sign)) {
            return Optional.of(NOT_DETECTED);
        }
        Matcher parts = FORM.matcher(stored);
        return parts.matches()
                ? Optional.of(new MeasuredValue(Relation.of(parts.group(1)), new BigDecimal(parts.group(2))))
                : Optional.empty();
    }

    public String written() {
        return relation == Relation.NOT_DETECTED ? relation.sign : relation.sign + number.toPlainString();
    }

    public boolean isExact() {
        return relation == Relation.EXACT;
    }

    /** Whether each value that this allows is within the limits, which are inclusive. */
    public boolean isWithin(Optional<BigDecimal> least, Optional<BigDecimal> most) {
        return least.map(this::isAtLeast).orElse(true)
                && most.map(this::isAtMost).orElse(true);
    }

    /** Whether each value that this allows is at most the limit. */
    public boolean isAtMost(BigDecimal limit) {
        return relation != Relation.ABOVE && relation != Relation.AT_LEAST && number.compareTo(limit) <= 0;
    }

    /** Whether each value that this allows is below the limit. */
    public boolean isBelow(BigDecimal limit) {
        return isAtMost(limit) && (relation == Relation.BELOW || number.compareTo(limit) < 0);
    }

    /** Whether each value that this allows is at least the limit. */
    public boolean isAtLeast(BigDecimal limit) {
        return isUpperBound() ? number.signum() > 0 && limit.signum() <= 0 : number.compareTo(limit) >= 0;
    }

    /** Whether each value that this allows is above the limit. */
    public boolean isAbove(BigDecimal limit) {
        return isAtLeast(limit)
                && (isUpperBound() ? limit.signum() < 0 : relation == Relation.ABOVE || number.compareTo(limit) > 0);
    }

    private boolean isUpperBound() {
        return relation == Relation.BELOW || relation == Relation.AT_MOST;
    }
}
