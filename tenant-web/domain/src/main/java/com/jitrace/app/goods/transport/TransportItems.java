package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.ItemNumberRange;
import java.util.List;

/**
 * Items of one batch that one entry has shipped.
 *
 * @param unit the label of the case or pallet that it names, or ""
 */
public record TransportItems(long leafIndex, BatchRef ref, int firstIndex, int lastIndex, String unit) {
    public static ItemSet pieces(List<TransportItems> all) {
        return ItemSet.of(all.stream()
                .map(some -> new ItemNumberRange(some.ref, some.firstIndex, some.lastIndex))
                .toList());
    }
}
