package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.FlowAccount;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.OpenedItem;

/**
 * Where the book of stock and sales has an item.
 *
 * @param party that holds or expects it, or has sold it; {@link FlowAccount#MADE} before its release
 * @param region of the sale, or ""
 */
record BookPosition(PartyId party, boolean sold, String region) {
    /** For items that are built in, destroyed, or unknown to this organisation. */
    static final BookPosition OUTSIDE = new BookPosition(PartyId.NONE, false, "");

    static BookPosition of(ItemState state) {
        return switch (state.status()) {
            case ItemState.ISSUED -> new BookPosition(new PartyId(FlowAccount.MADE), false, "");
            case ItemState.RELEASED -> new BookPosition(state.custody().holder(), false, "");
            case ItemState.SOLD -> new BookPosition(state.custodian(), true, state.region());
            default -> OUTSIDE;
        };
    }

    static BookPosition of(OpenedItem item) {
        return new BookPosition(item.party(), item.sold(), item.saleRegion());
    }
}
