package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.chain.entry.ItemReference;
import java.util.BitSet;
import java.util.Map;

/**
 * The items of a recall in force.
 *
 * @param blockTime when it was published; a partial lifting changes neither this nor its document
 * @param items their indices, by batch
 */
public record RecallCoverage(long blockTime, String document, Map<BatchRef, BitSet> items) {

    public boolean covers(ItemReference item) {
        BitSet indices = items.get(new BatchRef(item.batch()));
        return indices != null && indices.get(item.index());
    }
}
