package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.RefusalReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Reads items and writes them back with one more entry in their history. */
final class LedgerItemStore {
    private LedgerItemStore() {}

    /** Step "fields": refuses unless the batches exist and have these indices. */
    static void known(EntryContext at, List<BatchItems> items) {
        for (BatchItems some : items) {
            CanonicalJson batch = at.known("batch." + some.batch());
            unless(
                    some.ranges().last() < batch.whole("count"),
                    RefusalReason.FIELD,
                    () -> "batch " + some.batch() + " has " + batch.whole("count") + " codes");
        }
    }

    static Set<String> products(EntryContext at, List<BatchItems> items) {
        Set<String> products = new HashSet<>();
        for (BatchItems some : items) {
            products.add(at.known("batch." + some.batch()).text("product"));
        }
        return products;
    }

    /** Applies the rule once to each distinct value of a batch. The rule returns the new value or throws {@link RuleViolationException}. */
    static void change(EntryContext at, List<BatchItems> items, UnaryOperator<LedgerItem> rule) {
        UnaryOperator<CanonicalJson> change =
                old -> rule.apply(new LedgerItem(old)).remembering(at.leaf()).fields();
        for (BatchItems some : items) {
            int count = (int) at.known("batch." + some.batch()).whole("count");
            Map<CanonicalJson, CanonicalJson> known = new HashMap<>();
            for (IndexRanges.Range range : some.ranges().ranges()) {
                // Collect the runs first: the spans must not change while they are iterated.
                List<Run> runs = new ArrayList<>(1);
                at.state()
                        .items(
                                some.batch(),
                                count,
                                range.first(),
                                range.last(),
                                (first, last, value) -> runs.add(new Run(first, last, value)));
                for (Run run : runs) {
                    // Hashing a value costs as much as its rule, and most entries meet only one.
                    CanonicalJson changed =
                            runs.size() == 1 && some.ranges().ranges().size() == 1
                                    ? change.apply(run.value())
                                    : known.computeIfAbsent(run.value(), change);
                    at.state().put(some.batch(), run.first(), run.last(), changed);
                }
            }
        }
    }

    private record Run(int first, int last, CanonicalJson value) {}
}
