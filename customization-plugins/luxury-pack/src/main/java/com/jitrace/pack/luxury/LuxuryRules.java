package com.jitrace.pack.luxury;

import static com.jitrace.pack.luxury.LuxuryFields.APPENDIX;
import static com.jitrace.pack.luxury.LuxuryFields.APPRAISE;
import static com.jitrace.pack.luxury.LuxuryFields.CONDITION;
import static com.jitrace.pack.luxury.LuxuryFields.PARTS;
import static com.jitrace.pack.luxury.LuxuryFields.REPAIR;
import static com.jitrace.pack.luxury.LuxuryFields.SPECIES;

import com.jitrace.spi.Act;
import com.jitrace.spi.Finding;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.Problem;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import java.util.ArrayList;
import java.util.List;

/** Judges products, and the service history, of which the rules in pack.json see only the newest step. */
final class LuxuryRules {
    private LuxuryRules() {}

    static List<Problem> problems(Values product) {
        return product.has(SPECIES) == product.has(APPENDIX)
                ? List.of()
                : List.of(Problem.of(APPENDIX.id(), "luxury.species-and-appendix"));
    }

    static List<Finding> check(ProcessStep step, ItemContext item) {
        LuxuryServiceHistorySummary book = new LuxuryServiceHistorySummary(item);
        List<Finding> found = new ArrayList<>();
        if (step.is(Act.SELL) && book.isDoubted()) {
            found.add(Finding.stop("luxury.mismatch"));
        }
        if (step.is(Act.SELL) && book.hasOtherParts()) {
            found.add(Finding.warn("luxury.other-parts"));
        }
        return found;
    }

    static List<Finding> react(ProcessStep step, ItemContext item) {
        List<Finding> found = new ArrayList<>();
        if (item.flags().contains(ItemContext.Flag.STOLEN) && (step.is(REPAIR) || step.is(APPRAISE))) {
            found.add(Finding.warn("luxury.notice.stolen"));
        }
        if (step.values().is(CONDITION, "mismatch")) {
            found.add(Finding.warn("luxury.mismatch"));
        }
        if (step.values().is(PARTS, "other")) {
            found.add(Finding.note("luxury.other-parts"));
        }
        return found;
    }
}
