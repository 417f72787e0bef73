package com.jitrace.app.goods.serial;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;

/**
 * A list of serials, which the items of one batch get in its order.
 *
 * @param anchor the id of the entry with its commitment
 * @param withGtin whether the serials are printed beside the product's GTIN
 * @param party the partner that brought them, or ""
 */
public record SerialAdoption(
        BatchRef ref,
        String anchor,
        ProductId productId,
        String gtin,
        boolean withGtin,
        boolean guessable,
        PartyId party,
        int count,
        Stage state,
        long createdAt) {
    public enum Stage {
        UPLOADING,
        /** Its codes are reserved, and none of its serials is found yet. */
        INDEXING,
        /** Its serials are found once the chain has the batch. */
        SENT,
        /** Its serials are free again. */
        GIVEN_UP
    }

    public PrintedSerial serial(String text) {
        return new PrintedSerial(withGtin ? gtin : "", text);
    }
}
