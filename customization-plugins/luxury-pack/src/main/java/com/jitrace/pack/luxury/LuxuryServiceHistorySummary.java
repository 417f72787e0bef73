package com.jitrace.pack.luxury;

import static com.jitrace.pack.luxury.LuxuryFields.APPRAISE;
import static com.jitrace.pack.luxury.LuxuryFields.CONDITION;
import static com.jitrace.pack.luxury.LuxuryFields.PARTNERS_AUTHORISED;
import static com.jitrace.pack.luxury.LuxuryFields.PARTS;
import static com.jitrace.pack.luxury.LuxuryFields.REPAIR;
import static com.jitrace.pack.luxury.LuxuryFields.SERVICE_MONTHS;
import static com.jitrace.pack.luxury.LuxuryFields.WARRANTY_MONTHS;
import static com.jitrace.pack.luxury.LuxuryFields.WORK;

import com.jitrace.spi.Act;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.ProductAttribute;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/** What the repairs and appraisals of a piece add up to. */
record LuxuryServiceHistorySummary(ItemContext item) {
    static LocalDate day(ProcessStep step) {
        return LocalDate.ofInstant(step.at(), ZoneOffset.UTC);
    }

    boolean isAuthorised(ProcessStep repair) {
        return repair.by().isBrand() || !item.settings().is(PARTNERS_AUTHORISED, "no");
    }

    boolean hasOtherParts() {
        return item.steps(REPAIR.id()).stream().anyMatch(step -> step.values().is(PARTS, "other"));
    }

    /** Any appraiser can raise the doubt, and only the brand can end it. */
    boolean isDoubted() {
        for (ProcessStep appraisal : item.steps(APPRAISE.id()).reversed()) {
            if (appraisal.values().is(CONDITION, "mismatch")) {
                return true;
            }
            if (appraisal.by().isBrand()) {
                return false;
            }
        }
        return false;
    }

    Optional<LocalDate> warrantyEnd() {
        return sale().flatMap(sale -> monthsAfter(sale, WARRANTY_MONTHS));
    }

    Optional<LocalDate> nextService() {
        return sale().map(sale -> item.steps(REPAIR.id()).stream()
                        .filter(step ->
                                step.values().is(WORK, "service") && step.at().isAfter(sale.at()))
                        .reduce(sale, (earlier, later) -> later))
                .flatMap(since -> monthsAfter(since, SERVICE_MONTHS));
    }

    private Optional<ProcessStep> sale() {
        return item.status() == ItemContext.Status.SOLD ? item.last(Act.SELL.id()) : Optional.empty();
    }

    private Optional<LocalDate> monthsAfter(ProcessStep step, ProductAttribute period) {
        return item.product().values().number(period).map(months -> day(step).plusMonths(months.longValue()));
    }
}
