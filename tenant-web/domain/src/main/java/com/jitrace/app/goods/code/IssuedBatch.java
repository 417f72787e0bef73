package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;

/**
 * A batch of codes, without any of them.
 *
 * @param batchCount codes in the batch
 */
public record IssuedBatch(BatchRef ref, OrganisationId brand, ProductId productId, Gtin gtin, int batchCount) {
    public IssuedItem item(Code code, int index) {
        return new IssuedItem(code, brand, productId, gtin, index, batchCount);
    }
}
