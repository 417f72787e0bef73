package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import java.util.List;

/**
 * A reason not to use some goods, in the words that a customer gets.
 *
 * @param cause tells it from the other warnings of its brand, for as long as it stands
 */
record SupplyWarning(String cause, FaultDescription fault, ItemSet items) {
    SupplyWarning about(ItemSet others) {
        return new SupplyWarning(cause, fault, others);
    }

    static ItemSet itemsOf(List<SupplyWarning> all) {
        return all.stream().map(SupplyWarning::items).reduce(ItemSet.NONE, ItemSet::or);
    }
}
