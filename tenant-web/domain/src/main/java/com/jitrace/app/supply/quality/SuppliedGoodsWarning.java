package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import java.util.List;

/**
 * A reason not to use some goods, in the words that a customer gets.
 *
 * @param cause tells it from the other warnings of its brand, for as long as it stands
 */
record SuppliedGoodsWarning(String cause, DefectAndRemedyText fault, ItemSet items) {
    SuppliedGoodsWarning about(ItemSet others) {
        return new SuppliedGoodsWarning(cause, fault, others);
    }

    static ItemSet itemsOf(List<SuppliedGoodsWarning> all) {
        return all.stream().map(SuppliedGoodsWarning::items).reduce(ItemSet.NONE, ItemSet::or);
    }
}
