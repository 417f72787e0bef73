package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.organisation.tenancy.OrganisationId;

/**
 * A batch of codes, without any of them.
 *
 * @param batchCount codes in the batch
 */
public record IssuedBatch(String ref, OrganisationId brand, String productId, Gtin gtin, int batchCount) {
    public IssuedItem item(Code code, int index) {
        return new IssuedItem(code, brand, productId, gtin, index, batchCount);
    }
}
