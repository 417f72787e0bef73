package com.jitrace.app.goods.recording;

import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import java.util.Optional;
import java.util.Set;

/** Knows which lot is printed on an item's label. Print orders implement it. Call it in the brand's open database. */
public interface PrintedLots {

    /** A lot of a product, by its id on the chain and the number on its labels. */
    record Lot(String id, ProductId product, String label) {}

    /** The lot of each item of these batches; empty for an item whose label has none. */
    ItemValueMap<Optional<Lot>> of(Set<BatchRef> refs);
}
