package com.jitrace.app.goods.mark;

import com.jitrace.app.identifier.ProductId;

/**
 * One statement of a brand about its goods. Times are milliseconds since 1970.
 *
 * @param productId if it is about all items of a product, else ""
 * @param title the despatch, product, units or item numbers that it named
 * @param liftedAt 0 while any item has the mark
 * @param items that have the mark now; 0 for a product
 */
public record GoodsMarkDetails(
        long id,
        GoodsMarkKind mark,
        ProductId productId,
        String title,
        String words,
        String who,
        long markedAt,
        long liftedAt,
        long items) {}
