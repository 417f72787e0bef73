package com.jitrace.pack.pharma;

import static com.jitrace.pack.pharma.PharmaFields.ASSESS;
import static com.jitrace.pack.pharma.PharmaFields.HIGHEST;
import static com.jitrace.pack.pharma.PharmaFields.LOWEST;
import static com.jitrace.pack.pharma.PharmaFields.STORAGE_MAX;
import static com.jitrace.pack.pharma.PharmaFields.STORAGE_MIN;

import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the temperatures of a pack of medicine allow its supply. */
final class MedicineTemperatureStatus {
    private MedicineTemperatureStatus() {}

    /** A temperature of this step that is outside the storage range. */
    static Optional<Phrase> excursion(ProcessStep step, ItemContext item) {
        return Stream.of(HIGHEST, LOWEST)
                .filter(reading -> step.values()
                        .number(reading)
                        .filter(value -> isOutside(value, item.product().values()))
                        .isPresent())
                .findFirst()
                .map(reading -> Phrase.value(reading, step.values()));
    }

    private static boolean isOutside(BigDecimal value, Values product) {
        return value.compareTo(product.number(STORAGE_MIN).orElse(value)) < 0
                || value.compareTo(product.number(STORAGE_MAX).orElse(value)) > 0;
    }

    static boolean awaitsAssessment(ItemContext item) {
        return item.steps().reversed().stream()
                .takeWhile(step -> !step.is(ASSESS))
                .anyMatch(step -> excursion(step, item).isPresent());
    }
}
