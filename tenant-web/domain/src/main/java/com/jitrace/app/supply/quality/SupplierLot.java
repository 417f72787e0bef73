package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.ItemNumberRange;

/**
 * Some parts of one lot in a supplier's records.
 *
 * @param number of the lot; the serial, if the record has no lot
 * @param party of the supplier
 * @param part the name of the part number
 * @param items those that were asked about, which need not be the whole lot
 */
public record SupplierLot(String number, PartyId party, String supplier, String part, ItemSet items) {
    /** Names the whole lot wherever goods are named. */
    public String reference() {
        ItemNumberRange first = items.stretches().getFirst();
        return "lot:" + first.ref() + "/" + first.first();
    }

    public String title() {
        return number + " · " + part;
    }
}
