package com.jitrace.app.supply.recall;

import com.jitrace.app.sync.readmodel.RecallFlag;
import java.util.Comparator;
import java.util.List;

/**
 * A recall of the organisation's own goods. A partial lift ends a flag and sets new ones for the rest; they stay together here, so that a
 * thousand repairs do not make a thousand recalls.
 *
 * @param id the log index of its first flag
 */
record BrandRecall(long id, List<RecallFlag> flags) {

    /** In the order of their goods. */
    List<RecallFlag> inForce() {
        return flags.stream()
                .filter(flag -> !flag.lifted())
                .sorted(Comparator.comparing((RecallFlag flag) -> flag.target().target())
                        .thenComparingInt(flag -> flag.target().first()))
                .toList();
    }

    /** As it was published. */
    List<RecallFlag> original() {
        return flags.stream().filter(flag -> flag.leafIndex() == id).toList();
    }

    /** The items that were repaired, or for which it was lifted otherwise. */
    long liftedItems() {
        return Math.max(0, items(original()) - items(inForce()));
    }

    private static long items(List<RecallFlag> flags) {
        return flags.stream()
                .map(RecallFlag::target)
                .filter(target -> target.scope().equals("items"))
                .mapToLong(target -> target.last() - target.first() + 1L)
                .sum();
    }
}
