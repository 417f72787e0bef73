package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A part number with measured values for tests. */
public final class SomeParts {
    public static final ProductId PRODUCT = new ProductId("a".repeat(32));

    private SomeParts() {}

    public static Specification shaft() {
        return new Specification(
                List.of(
                        number("length", "mm", "10.0", "-0.05", "0.1", false),
                        number("hardness", "[HRC]", "58", "0", "", true),
                        new SpecificationCharacteristic(
                                "material", "", new NominalValue.Words("1.4301"), false, false)),
                List.of());
    }

    public static SpecificationCharacteristic number(
            String name, String unit, String nominal, String lower, String upper, boolean confidential) {
        return new SpecificationCharacteristic(
                name,
                unit,
                new NominalValue.Number(new BigDecimal(nominal), decimal(lower), decimal(upper)),
                true,
                confidential);
    }

    /** "" = no limit. */
    private static Optional<BigDecimal> decimal(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(new BigDecimal(text));
    }

    public static MeasuredValues measured(String length, String hardness) {
        return new MeasuredValues(Map.of(
                "length",
                new MeasuredValues.Value(length, "mm"),
                "hardness",
                new MeasuredValues.Value(hardness, "[HRC]")));
    }
}
