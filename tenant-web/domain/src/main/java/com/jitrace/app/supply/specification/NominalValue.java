package com.jitrace.app.supply.specification;

import java.math.BigDecimal;
import java.util.Optional;

/** The target of a characteristic: a number with tolerances, or words. */
public sealed interface NominalValue {
    /** Whether a measured value meets the target. */
    Fit fit(String measured);

    /** The target in one line, for pages. */
    String shown();

    enum Fit {
        FITS,
        OUT_OF_TOLERANCE,
        DIFFERS
    }

    /**
     * A number.
     *
     * @param nominal the wanted value
     * @param lower smallest allowed difference from the nominal value, as on a drawing (-0.05); empty = no lower limit
     * @param upper largest allowed difference (0.10); empty = no upper limit. Without both, the value must equal the nominal one
     */
    record Number(BigDecimal nominal, Optional<BigDecimal> lower, Optional<BigDecimal> upper) implements NominalValue {
        public Number {
            Decimal.written(nominal);
            lower.ifPresent(Decimal::written);
            upper.ifPresent(Decimal::written);
            if (lower.isPresent() && upper.isPresent() && lower.get().compareTo(upper.get()) > 0) {
                throw new IllegalArgumentException(
                        "the lower tolerance " + lower.get() + " is above the upper one, " + upper.get());
            }
        }

        /** Reads an exact decimal: no exponent, up to 15 digits on each side of the point. */
        public static Optional<BigDecimal> decimal(String text) {
            return Decimal.read(text);
        }

        @Override
        public Fit fit(String measured) {
            Optional<BigDecimal> value = Decimal.read(measured);
            if (value.isEmpty()) {
                return coversAllOf(measured) ? Fit.FITS : Fit.DIFFERS;
            }
            BigDecimal off = value.get().subtract(nominal);
            if (lower.isEmpty() && upper.isEmpty()) {
                return off.signum() == 0 ? Fit.FITS : Fit.DIFFERS;
            }
            boolean within = lower.map(least -> off.compareTo(least) >= 0).orElse(true)
                    && upper.map(most -> off.compareTo(most) <= 0).orElse(true);
            return within ? Fit.FITS : Fit.OUT_OF_TOLERANCE;
        }

        /** Whether each value that a bound like {@code <0.5} or {@code >99} allows is in tolerance. Below a positive bound, none is taken as negative. */
        private boolean coversAllOf(String bound) {
            Optional<BigDecimal> least = lower.map(nominal::add);
            Optional<BigDecimal> most = upper.map(nominal::add);
            if (bound.startsWith("<")) {
                return Decimal.read(bound.substring(1))
                        .filter(end ->
                                most.filter(limit -> end.compareTo(limit) <= 0).isPresent())
                        .filter(end -> least.map(limit -> limit.signum() <= 0 && end.signum() > 0)
                                .orElse(true))
                        .isPresent();
            }
            return bound.startsWith(">")
                    && most.isEmpty()
                    && Decimal.read(bound.substring(1))
                            .filter(end -> least.filter(limit -> end.compareTo(limit) >= 0)
                                    .isPresent())
                            .isPresent();
        }

        @Override
        public String shown() {
            return Decimal.written(nominal)
                    + lower.map(value -> " " + signed(value)).orElse("")
                    + upper.map(value -> " " + signed(value)).orElse("");
        }

        private static String signed(BigDecimal value) {
            return (value.signum() < 0 ? "" : "+") + Decimal.written(value);
        }
    }

    /**
     * Words, for example a material.
     *
     * @param expected up to 200 characters, compared exactly; "" = any words
     */
    record Words(String expected) implements NominalValue {
        public static final int CHARACTERS_MAX = 200;

        public Words {
            if (expected.length() > CHARACTERS_MAX) {
                throw new IllegalArgumentException("words have up to " + CHARACTERS_MAX + " characters: " + expected);
            }
        }

        @Override
        public Fit fit(String measured) {
            return expected.isEmpty() || expected.equals(measured) ? Fit.FITS : Fit.DIFFERS;
        }

        @Override
        public String shown() {
            return expected;
        }
    }
}
