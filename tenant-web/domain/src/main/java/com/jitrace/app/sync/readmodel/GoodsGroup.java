package com.jitrace.app.sync.readmodel;

/**
 * The items of a batch that have one holder, receiver, place and status: the key of a row in {@code rm_holding}.
 *
 * @param place for sold items the region of the sale
 */
public record GoodsGroup(String ref, String custodian, String addressee, String place, String status) {
    public static GoodsGroup of(String ref, ItemState state) {
        return new GoodsGroup(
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
