package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.text.ItemNumberRange;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * How the pieces of a delivery are received: loose ones by their names, packed ones by their outermost unit, which is received as a whole.
 *
 * @param units ids
 * @param inUnits everything that is in these units according to the record
 */
record DeliveryReceiptPlan(ItemSet loose, Set<String> units, ItemSet inUnits) {
    /**
     * Pieces on their way to this organisation.
     *
     * @param unit the outermost unit that contains them, or ""
     */
    record Coming(ItemNumberRange pieces, String unit) {}

    static DeliveryReceiptPlan of(List<Coming> coming, ItemSet came) {
        Set<String> units = new TreeSet<>();
        coming.stream()
                .filter(one -> !one.unit().isEmpty())
                .filter(one -> !ItemSet.of(List.of(one.pieces())).and(came).isEmpty())
                .forEach(one -> units.add(one.unit()));
        return new DeliveryReceiptPlan(pieces(coming, Set.of("")).and(came), Set.copyOf(units), pieces(coming, units));
    }

    private static ItemSet pieces(List<Coming> coming, Set<String> units) {
        return ItemSet.of(coming.stream()
                .filter(one -> units.contains(one.unit()))
                .map(Coming::pieces)
                .toList());
    }
}
