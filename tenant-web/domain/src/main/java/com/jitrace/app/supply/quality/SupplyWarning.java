package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.Pieces;
import java.util.List;

/**
 * A reason not to use some goods, in the words that a customer gets.
 *
 * @param cause tells it from the other warnings of its brand, for as long as it stands
 */
record SupplyWarning(String cause, FaultDescription fault, Pieces items) {
    SupplyWarning about(Pieces others) {
        return new SupplyWarning(cause, fault, others);
    }

    static Pieces itemsOf(List<SupplyWarning> all) {
        return all.stream().map(SupplyWarning::items).reduce(Pieces.NONE, Pieces::or);
    }
}
