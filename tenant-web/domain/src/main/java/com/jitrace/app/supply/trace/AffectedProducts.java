package com.jitrace.app.supply.trace;

import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.Texts;
import java.util.List;

/**
 * The products that some goods are or are built into, with their customers.
 *
 * @param rows those with a customer first, by its name
 * @param cut whether there are more than these
 */
public record AffectedProducts(List<Row> rows, boolean cut) {
    public static final int ROWS_MAX = 2_000;

    /**
     * Neighbouring items with the same state and shipment.
     *
     * @param status as in {@link com.jitrace.app.sync.readmodel.ItemState}
     * @param isNamed whether they are among the goods at which the trace starts
     */
    public record Row(ItemNumberRange items, String product, String status, ProductDelivery delivery, boolean isNamed) {
        /** Goods that have left are no longer in the reader's stock, whether they have arrived or not. */
        public String state(Texts texts) {
            return texts.say(
                    status.equals(ItemState.RELEASED) && !delivery.customer().isEmpty()
                            ? "trace.shipped"
                            : "status." + status);
        }
    }

    public AffectedProducts {
        rows = List.copyOf(rows);
    }
}
