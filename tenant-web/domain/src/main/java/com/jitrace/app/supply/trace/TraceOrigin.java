package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.text.ItemNumberRange;
import java.util.List;

/**
 * The start of a trace.
 *
 * @param title the item, lot or batch as the user named it
 * @param lot id of the lot on the chain, or "" when the trace starts at items only
 * @param items the items named by it
 */
public record TraceOrigin(String title, String lot, List<ItemNumberRange> items) {

    public TraceOrigin {
        items = List.copyOf(items);
    }

    public long count() {
        return items.stream().mapToLong(ItemNumberRange::count).sum();
    }

    public static TraceOrigin of(ItemSet items) {
        return new TraceOrigin("", "", items.stretches());
    }

    public ItemSet pieces() {
        return ItemSet.of(items);
    }
}
