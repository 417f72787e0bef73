package com.jitrace.app.insight.stock;

import com.jitrace.app.identifier.ProductId;
import java.util.List;

/**
 * Which groups of goods a list shows; "" leaves a side open.
 *
 * @param text part of a product's name or GTIN, a batch, or an own lot's number
 * @param holder party id of the holder or the receiver, or {@link #SELF}
 * @param place ISO 3166 country or region
 */
public record GoodsFilter(String text, ProductId product, String holder, String place, Stage stage) {
    public static final String SELF = "me";

    /** Where in their life the goods are. */
    public enum Stage {
        /** Everything that can still move. */
        CURRENT,
        ISSUED,
        STOCK,
        /** On the way to this organisation; not the parts that its gate keeps out by a shipment to itself. */
        INCOMING,
        WAY,
        LATE,
        SOLD,
        /** Cancelled, scrapped or built in. */
        ENDED
    }

    public static GoodsFilter of(Stage stage) {
        return new GoodsFilter("", ProductId.NONE, "", "", stage);
    }

    boolean dependsOnArrivals() {
        return !holder.isEmpty()
                || !place.isEmpty()
                || List.of(Stage.STOCK, Stage.WAY, Stage.LATE).contains(stage);
    }
}
