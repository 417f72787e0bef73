package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;

/**
 * The items of a batch that have one holder, receiver, place and status: the key of a row in {@code rm_holding}.
 *
 * @param place for sold items the region of the sale
 */
public record GoodsSumKey(BatchRef ref, PartyId custodian, PartyId addressee, String place, String status) {
    public static GoodsSumKey of(BatchRef ref, ItemState state) {
        return new GoodsSumKey(
                ref,
                state.custodian(),
                state.addressee(),
                state.status().equals(ItemState.SOLD) ? state.region() : state.place(),
                state.status());
    }

    public boolean isOnTheWay() {
        return !addressee.isEmpty();
    }
}
