package com.jitrace.app.insight.stock;

import com.jitrace.app.sync.readmodel.GoodsSumKey;

/**
 * A group of goods in a list.
 *
 * @param opened how many of the items were opened; they count as sold, but stay in their case on the record
 * @param since when items last joined it; on the way: when the oldest open shipment left
 * @param usualMillis what that shipment's way usually takes; 0 = not known
 * @param movable whether the signed-in organisation can record the next step
 * @param delivered whether they count as delivered without a receipt
 */
public record GoodsRow(
        GoodsSumKey group,
        int items,
        int opened,
        long since,
        boolean late,
        long usualMillis,
        boolean movable,
        boolean delivered) {
    /** Names the row as it is now: when items join or leave it, the key changes, so a person never acts on goods that the page did not show. */
    public String key() {
        return String.join(
                "_",
                group.ref().value(),
                group.custodian().value(),
                group.addressee().value(),
                group.place(),
                group.status(),
                String.valueOf(items),
                String.valueOf(since));
    }
}
