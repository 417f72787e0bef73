package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;

/**
 * An issued code and its item.
 *
 * @param brand organisation that issued it
 * @param index the item's index in the batch
 * @param batchCount codes in the batch
 */
public record IssuedItem(Code code, OrganisationId brand, ProductId productId, Gtin gtin, int index, int batchCount) {
    public BatchRef ref() {
        return code.ref();
    }

    public IssuedBatch batch() {
        return new IssuedBatch(ref(), brand, productId, gtin, batchCount);
    }
}
