package com.jitrace.app.insight.industry;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.ruleset.RuleDryRunResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Counts where rules fire during a dry run, by the codes of their findings. */
final class RuleDryRunTally {
    private static final int EXAMPLES_MAX = 3;

    private static final class Count {
        final Set<String> entries = new HashSet<>();
        final Set<String> entriesNow = new HashSet<>();
        final List<RuleDryRunResult.FiredExample> ofSteps = new ArrayList<>();
        final List<RuleDryRunResult.FiredExample> ofStock = new ArrayList<>();
        long stock;
    }

    private final Map<String, Count> counts = new HashMap<>();

    void countStep(String code, String entry, String goods, String step) {
        Count count = of(code);
        if (count.entries.add(entry) && count.ofSteps.size() < EXAMPLES_MAX) {
            count.ofSteps.add(new RuleDryRunResult.FiredExample(goods, step));
        }
    }

    void countStepNow(String code, String entry) {
        of(code).entriesNow.add(entry);
    }

    void countStock(String code, String goods, int items) {
        Count count = of(code);
        count.stock += items;
        if (count.ofStock.size() < EXAMPLES_MAX) {
            count.ofStock.add(new RuleDryRunResult.FiredExample(goods, ""));
        }
    }

    private Count of(String code) {
        return counts.computeIfAbsent(code, first -> new Count());
    }

    RuleDryRunResult result(BrandOwnRulePack draft, long steps, boolean complete) {
        return new RuleDryRunResult(
                steps,
                complete,
                draft.file().rules().stream()
                        .map(rule -> {
                            Count count = of(draft.pack().code(rule));
                            return new RuleDryRunResult.RuleResult(
                                    rule.id(),
                                    count.entries.size(),
                                    count.entriesNow.size(),
                                    count.stock,
                                    Stream.concat(count.ofSteps.stream(), count.ofStock.stream())
                                            .toList());
                        })
                        .toList());
    }
}
