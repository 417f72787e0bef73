package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;

/**
 * An item whose hidden code was used.
 *
 * @param openedAt milliseconds since 1970
 * @param place the region in which it was opened, or ""
 * @param party that held the item then, or had sold it
 * @param sold whether a sale before the opening is on record
 * @param saleRegion of that sale, or ""
 */
public record OpenedItem(
        BatchRef ref, int itemIndex, long openedAt, String place, PartyId party, boolean sold, String saleRegion) {
    /** The kind of the observation by which a brand records an opening. */
    public static final String OBSERVATION = "opened";

    /** The same for taking it back. */
    public static final String WITHDRAWAL = "opened-withdrawn";
}
