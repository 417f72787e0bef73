package com.jitrace.app.supply.specification;

import com.jitrace.app.measurement.MeasuredQuantity;
import com.jitrace.spi.MeasuredValue;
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
            Optional<MeasuredValue> value = MeasuredValue.parse(measured);
            if (value.filter(one -> one.isWithin(least(), most())).isPresent()) {
                return Fit.FITS;
            }
            return hasTolerance() && value.filter(MeasuredValue::isExact).isPresent()
                    ? Fit.OUT_OF_TOLERANCE
                    : Fit.DIFFERS;
        }

        MeasuredQuantity quantity(String unit) {
            return new MeasuredQuantity(unit, least(), most(), Decimal.DECIMALS_MAX);
        }

        private Optional<BigDecimal> least() {
            return hasTolerance() ? lower.map(nominal::add) : Optional.of(nominal);
        }

        private Optional<BigDecimal> most() {
            return hasTolerance() ? upper.map(nominal::add) : Optional.of(nominal);
        }

        private boolean hasTolerance() {
            return lower.isPresent() || upper.isPresent();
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
