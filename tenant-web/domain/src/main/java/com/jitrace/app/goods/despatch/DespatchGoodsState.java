package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.text.ItemNumberRange;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What became of the goods of a despatch.
 *
 * @param shipped without those whose shipment was taken back
 * @param accounted not missing even if they were not counted: received after the count, back at the sender, or written off
 */
record DespatchGoodsState(ItemSet shipped, ItemSet accounted) {
    /**
     * @param entries the shipments of the despatch
     * @param steps these and the later steps of their items; one that both sides know may come twice
     */
    static DespatchGoodsState of(Set<String> entries, List<ItemJourneyStep> steps, DespatchEntity.Count count) {
        Set<PartyId> senders = new HashSet<>();
        ItemSet shipped = ItemSet.NONE;
        ItemSet underWay = ItemSet.NONE;
        ItemSet accounted = ItemSet.NONE;
        Map<Long, List<ItemJourneyStep>> byEntry = steps.stream()
                .collect(Collectors.groupingBy(ItemJourneyStep::leafIndex, TreeMap::new, Collectors.toList()));
        for (List<ItemJourneyStep> rows : byEntry.values()) {
            ItemJourneyStep step = rows.getFirst();
            ItemSet named = piecesOf(rows);
            if (entries.contains(step.entry())) {
                senders.add(step.author());
                shipped = shipped.or(named);
                underWay = underWay.or(named);
                accounted = accounted.without(named);
            } else {
                if (step.act().equals("correct")) {
                    shipped = shipped.without(named.and(underWay));
                } else if (!step.act().equals("receive") || senders.contains(step.author())) {
                    accounted = accounted.or(named);
                } else if (showsArrival(step, named, count)) {
                    accounted = accounted.or(named.and(underWay));
                }
                underWay = underWay.without(named);
            }
        }
        return new DespatchGoodsState(shipped, accounted);
    }

    /** A counted case is received as a whole, so its receipt says nothing of the pieces that were not in it. */
    private static boolean showsArrival(ItemJourneyStep receipt, ItemSet named, DespatchEntity.Count count) {
        return receipt.height() > count.height()
                && (receipt.viaUnit().isEmpty() || named.and(count.pieces()).isEmpty());
    }

    static ItemSet piecesOf(List<ItemJourneyStep> steps) {
        return ItemSet.of(steps.stream()
                .map(step -> new ItemNumberRange(step.ref(), step.first(), step.last()))
                .toList());
    }
}
