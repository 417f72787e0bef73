package com.jitrace.app.supply.decision;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import java.util.List;

/**
 * One part.
 *
 * @param product its part number, by product id
 * @param ref of its batch of codes
 */
public record GatePartItem(ProductId product, BatchRef ref, int index) implements GateScannedGoods {
    @Override
    public EventGoods goods() {
        return new EventGoods.Loose(List.of(new BatchItems(ref.value(), IndexRanges.of(index, index))));
    }
}
