package com.jitrace.app.supply.recall;

import com.jitrace.app.sync.readmodel.CertifiedRecall;
import java.util.Comparator;
import java.util.List;

/**
 * A recall of the organisation's own goods. A partial lift ends a flag and sets new ones for the rest; they stay together here, so that a
 * thousand repairs do not make a thousand recalls.
 *
 * @param id the log index of its first flag
 */
record BrandRecall(long id, List<CertifiedRecall> flags) {

    /** In the order of their goods. */
    List<CertifiedRecall> inForce() {
        return flags.stream()
                .filter(flag -> !flag.lifted())
                .sorted(Comparator.comparing(
                                (CertifiedRecall flag) -> flag.target().target())
                        .thenComparingInt(flag -> flag.target().first()))
                .toList();
    }

    /** As it was published. */
    List<CertifiedRecall> original() {
        return flags.stream().filter(flag -> flag.leafIndex() == id).toList();
    }

    /** The items that were repaired, or for which it was lifted otherwise. */
    long liftedItems() {
        return Math.max(0, items(original()) - items(inForce()));
    }

    private static long items(List<CertifiedRecall> flags) {
        return flags.stream()
                .map(CertifiedRecall::target)
                .filter(target -> target.scope().equals("items"))
                .mapToLong(target -> target.last() - target.first() + 1L)
                .sum();
    }
}
