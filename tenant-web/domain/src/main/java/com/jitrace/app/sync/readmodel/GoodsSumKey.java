package com.jitrace.app.sync.readmodel;

/**
 * The items of a batch that have one holder, receiver, place and status: the key of a row in {@code rm_holding}.
 *
 * @param place for sold items the region of the sale
 */
public record GoodsSumKey(String ref, String custodian, String addressee, String place, String status) {
    public static GoodsSumKey of(String ref, ItemState state) {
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
