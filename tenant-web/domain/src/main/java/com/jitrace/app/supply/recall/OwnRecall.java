package com.jitrace.app.supply.recall;

import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.CertifiedProduct;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.Limits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hibernate.Session;

/**
 * A recall of the organisation's own goods. A partial lift ends a flag and sets new ones for the rest; they stay together here, so that a
 * thousand repairs do not make a thousand recalls.
 *
 * @param id the log index of its first flag
 */
record OwnRecall(long id, List<RecallFlag> flags) {
    /** Oldest first. One with more ranges than an entry can name is divided. */
    static List<OwnRecall> all(Session session) {
        Map<Long, List<RecallFlag>> byId = new TreeMap<>();
        Map<Long, Integer> inForce = new HashMap<>();
        Map<List<Object>, Long> continued = new HashMap<>();
        for (RecallFlag flag : session.createQuery(
                        "from RecallFlag r order by r.id.leafIndex, r.id.part", RecallFlag.class)
                .list()) {
            long id = Optional.ofNullable(
                            continued.get(List.<Object>of(flag.leafIndex(), flag.blockTime(), flag.doc())))
                    .filter(first -> inForce.getOrDefault(first, 0) < Limits.ENTRY_RANGES_MAX)
                    .orElse(flag.leafIndex());
            byId.computeIfAbsent(id, first -> new ArrayList<>()).add(flag);
            if (flag.lifted()) {
                continued.put(List.of(flag.liftedLeaf(), flag.blockTime(), flag.doc()), id);
            } else {
                inForce.merge(id, 1, Integer::sum);
            }
        }
        return byId.entrySet().stream()
                .filter(one -> isOwn(session, one.getValue().getFirst()))
                .map(one -> new OwnRecall(one.getKey(), one.getValue()))
                .toList();
    }

    /** A brand also has the recalls of the brands for which it works. */
    private static boolean isOwn(Session session, RecallFlag flag) {
        String target = flag.target().target();
        return switch (flag.target().scope()) {
            case "product" -> session.find(CertifiedProduct.class, target) != null;
            case "lot" -> session.find(CertifiedLot.class, target) != null;
            case "unit" -> new UnitRepository(session).wasRecalledByOwnBrand(target);
            default -> session.find(CertifiedBatch.class, target) != null;
        };
    }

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
