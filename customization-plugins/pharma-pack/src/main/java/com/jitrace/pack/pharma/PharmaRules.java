package com.jitrace.pack.pharma;

import static com.jitrace.pack.pharma.PharmaFields.BASIS;
import static com.jitrace.pack.pharma.PharmaFields.HANDED_OVER;
import static com.jitrace.pack.pharma.PharmaFields.RESULT;
import static com.jitrace.pack.pharma.PharmaFields.STORAGE_MAX;
import static com.jitrace.pack.pharma.PharmaFields.STORAGE_MIN;

import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import com.jitrace.spi.packfile.JarPack;
import java.util.List;

/** Judges products, and what the rules in pack.json cannot say about steps. */
final class PharmaRules {
    private PharmaRules() {}

    static List<Problem> problems(Values product) {
        return product.number(STORAGE_MIN)
                        .filter(lowest ->
                                lowest.compareTo(product.number(STORAGE_MAX).orElse(lowest)) > 0)
                        .isPresent()
                ? List.of(Problem.of(STORAGE_MIN.id(), "pharma.range-reversed"))
                : List.of();
    }

    /** @param byFile what the rules in pack.json have found */
    static List<Finding> check(ProcessStep step, ItemContext item, List<Finding> byFile) {
        return switch (step.name()) {
            case "ship", "sell" ->
                MedicineTemperatureStatus.awaitsAssessment(item) && !JarPack.goesBack(step, item)
                        ? List.of(Finding.stop("pharma.quarantined"))
                        : List.of();
            case "receive", "log" -> byFile.isEmpty() ? excursion(step, item) : List.of();
            case "return" ->
                byFile.isEmpty() && !step.values().has(HANDED_OVER)
                        ? List.of(Finding.warn("pharma.confirm-not-handed-over"))
                        : List.of();
            default -> List.of();
        };
    }

    static List<Finding> react(ProcessStep step, ItemContext item) {
        return step.values().is(RESULT, "unfit")
                ? List.of(Finding.warn("pharma.notice.rejected", Phrase.value(BASIS, step.values())))
                : excursion(step, item);
    }

    private static List<Finding> excursion(ProcessStep step, ItemContext item) {
        return MedicineTemperatureStatus.excursion(step, item).stream()
                .map(reading -> Finding.warn("pharma.excursion", reading))
                .toList();
    }
}
