package com.jitrace.app.supply.specification;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The deviations of measured values from a specification, in the specification's order. */
public record SpecificationComparison(List<Deviation> deviations) {
    /** Kinds of deviation; the REST API uses the names. */
    public enum Kind {
        MISSING,
        WRONG_UNIT,
        OUT_OF_TOLERANCE,
        DIFFERS
    }

    /**
     * One characteristic that deviates.
     *
     * @param expected the target with its unit
     * @param found the measured value with its unit; "" if it is missing
     */
    public record Deviation(String name, Kind kind, String expected, String found) {}

    public SpecificationComparison {
        deviations = List.copyOf(deviations);
    }

    public boolean isAsSpecified() {
        return deviations.isEmpty();
    }

    static SpecificationComparison of(Specification specification, MeasuredValues measured) {
        List<Deviation> deviations = new ArrayList<>();
        for (SpecificationCharacteristic wanted : specification.characteristics()) {
            Optional<MeasuredValues.Value> value = measured.value(wanted.name());
            kind(wanted, value)
                    .ifPresent(kind -> deviations.add(new Deviation(
                            wanted.name(),
                            kind,
                            line(wanted.target().shown(), wanted.unit()),
                            value.map(found -> line(found.text(), found.unit())).orElse(""))));
        }
        return new SpecificationComparison(deviations);
    }

    private static Optional<Kind> kind(SpecificationCharacteristic wanted, Optional<MeasuredValues.Value> value) {
        if (value.isEmpty()) {
            return wanted.required() ? Optional.of(Kind.MISSING) : Optional.empty();
        }
        if (!value.get().unit().equals(wanted.unit())) {
            return Optional.of(Kind.WRONG_UNIT);
        }
        return switch (wanted.target().fit(value.get().text())) {
            case FITS -> Optional.empty();
            case OUT_OF_TOLERANCE -> Optional.of(Kind.OUT_OF_TOLERANCE);
            case DIFFERS -> Optional.of(Kind.DIFFERS);
        };
    }

    private static String line(String text, String unit) {
        return unit.isEmpty() || unit.equals("1") ? text : text + " " + unit;
    }
}
