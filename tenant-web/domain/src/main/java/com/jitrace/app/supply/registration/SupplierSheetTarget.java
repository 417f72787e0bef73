package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.part.CodeAllotment;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.Specification;

/**
 * The supplier and the part number of a sheet.
 *
 * @param codesLeft of the allotment
 */
public record SupplierSheetTarget(
        CodeAllotment allotment,
        String supplierName,
        Product part,
        TracingMode tracing,
        Specification specification,
        long codesLeft) {
    PartyId supplier() {
        return allotment.partyId();
    }
}
