package com.jitrace.pack.pharma;

import static com.jitrace.pack.pharma.PharmaFields.BASIS;
import static com.jitrace.pack.pharma.PharmaFields.CERTIFICATE;
import static com.jitrace.pack.pharma.PharmaFields.HANDED_OVER;
import static com.jitrace.pack.pharma.PharmaFields.HIGHEST;
import static com.jitrace.pack.pharma.PharmaFields.LOG;
import static com.jitrace.pack.pharma.PharmaFields.LOWEST;
import static com.jitrace.pack.pharma.PharmaFields.REACTIVATE;
import static com.jitrace.pack.pharma.PharmaFields.REASON;
import static com.jitrace.pack.pharma.PharmaFields.RESULT;
import static com.jitrace.pack.pharma.PharmaFields.STORAGE_MAX;
import static com.jitrace.pack.pharma.PharmaFields.STORAGE_MIN;
import static com.jitrace.pack.pharma.PharmaFields.UNDO_DAYS;

import com.jitrace.spi.Act;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Values;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Judges the products and steps of medicines. */
final class PharmaRules {
    /** Delegated Regulation (EU) 2016/161, Article 13. */
    private static final int UNDO_DAYS_DEFAULT = 10;

    private PharmaRules() {}

    static List<Problem> problems(Values product) {
        return isReversed(product, STORAGE_MIN, STORAGE_MAX)
                ? List.of(Problem.of(STORAGE_MIN.id(), "pharma.range-reversed"))
                : List.of();
    }

    static List<Finding> check(ProcessStep step, ItemContext item) {
        return switch (step.name()) {
            case "release" -> release(item);
            case "ship" -> goesBack(step, item) ? List.of() : supply(item);
            case "sell" -> supply(item);
            case "receive", "log" -> temperatures(step, item);
            case "return" -> takeBack(step, item);
            case "assess" ->
                SupplyStatus.isRejected(item) && !step.by().isBrand()
                        ? List.of(Finding.stop("pharma.rejected"))
                        : List.of();
            // a second one would start the days for undoing it again
            case "decommission" -> step.values().is(REASON, "destruction") ? List.of() : decommissioned(item);
            case "reactivate" ->
                SupplyStatus.decommissioning(item)
                        .map(earlier -> undo(earlier, step, item))
                        .orElse(List.of(Finding.stop("pharma.not-decommissioned")));
            default -> List.of();
        };
    }

    static List<Finding> react(ProcessStep step, ItemContext item) {
        return step.values().is(RESULT, "unfit")
                ? List.of(Finding.warn("pharma.notice.rejected", Phrase.value(BASIS, step.values())))
                : excursion(step, item);
    }

    private static List<Finding> release(ItemContext item) {
        if (item.lot().flatMap(ItemContext.Lot::expires).isEmpty()) {
            return List.of(Finding.stop("pharma.no-expiry"));
        }
        return item.lotValues().has(CERTIFICATE) ? List.of() : List.of(Finding.warn("pharma.not-certified"));
    }

    /** To the brand, or to a party that had the packs before the sender first got them. */
    private static boolean goesBack(ProcessStep shipment, ItemContext item) {
        return shipment.to()
                .filter(to -> to.isBrand()
                        || item.steps().stream()
                                .map(ProcessStep::by)
                                .takeWhile(party -> !party.equals(shipment.by()))
                                .anyMatch(to::equals))
                .isPresent();
    }

    private static List<Finding> supply(ItemContext item) {
        List<Finding> found = new ArrayList<>(decommissioned(item));
        if (SupplyStatus.isRejected(item)) {
            found.add(Finding.stop("pharma.rejected"));
        }
        if (SupplyStatus.awaitsAssessment(item)) {
            found.add(Finding.stop("pharma.quarantined"));
        }
        return found;
    }

    private static List<Finding> decommissioned(ItemContext item) {
        return SupplyStatus.decommissioning(item).stream()
                .map(step -> Finding.stop("pharma.decommissioned", Phrase.value(REASON, step.values())))
                .toList();
    }

    private static List<Finding> temperatures(ProcessStep step, ItemContext item) {
        if (step.is(LOG) && step.values().byId().isEmpty()) {
            return List.of(Finding.stop("pharma.no-reading"));
        }
        return isReversed(step.values(), LOWEST, HIGHEST)
                ? List.of(Finding.stop("pharma.range-reversed"))
                : excursion(step, item);
    }

    private static List<Finding> excursion(ProcessStep step, ItemContext item) {
        return SupplyStatus.excursion(step, item).stream()
                .map(reading -> Finding.warn("pharma.excursion", reading))
                .toList();
    }

    private static List<Finding> takeBack(ProcessStep step, ItemContext item) {
        List<Finding> found = new ArrayList<>();
        item.last(Act.SELL.id()).ifPresent(sale -> found.addAll(undo(sale, step, item)));
        if (step.values().is(HANDED_OVER, "yes")) {
            found.add(Finding.stop("pharma.patient-had-it"));
        }
        if (found.isEmpty() && !step.values().has(HANDED_OVER)) {
            found.add(Finding.warn("pharma.confirm-not-handed-over"));
        }
        return found;
    }

    private static List<Finding> undo(ProcessStep earlier, ProcessStep step, ItemContext item) {
        int days = item.settings().number(UNDO_DAYS).map(BigDecimal::intValue).orElse(UNDO_DAYS_DEFAULT);
        boolean elsewhere = !earlier.region().isEmpty()
                && !step.region().isEmpty()
                && !earlier.region().equals(step.region());
        List<Finding> found = new ArrayList<>();
        if (step.at().isAfter(earlier.at().plus(Duration.ofDays(days)))) {
            found.add(Finding.stop("pharma.too-late", days));
        }
        if (elsewhere || !earlier.by().id().equals(step.by().id())) {
            found.add(Finding.stop("pharma.other-premises"));
        }
        if (earlier.values().is(REASON, "destruction")) {
            found.add(Finding.stop("pharma.for-destruction"));
        }
        // Article 13(1)(c) and (d). A return stays possible, because it is how recalled packs come back.
        if (step.is(REACTIVATE) && isUnsaleable(item)) {
            found.add(Finding.stop("pharma.unsaleable"));
        }
        return found;
    }

    private static boolean isUnsaleable(ItemContext item) {
        return item.flags().contains(ItemContext.Flag.RECALLED)
                || item.flags().contains(ItemContext.Flag.STOLEN)
                || item.lot()
                        .flatMap(ItemContext.Lot::expires)
                        .filter(item.today()::isAfter)
                        .isPresent();
    }

    private static boolean isReversed(Values values, ProductAttribute low, ProductAttribute high) {
        return values.number(low)
                .filter(value -> value.compareTo(values.number(high).orElse(value)) > 0)
                .isPresent();
    }
}
