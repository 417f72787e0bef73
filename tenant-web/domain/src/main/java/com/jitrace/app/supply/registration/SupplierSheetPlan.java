package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.supply.part.PartRecordOrigin;
import com.jitrace.app.supply.part.StoredPartRecord;
import java.util.List;
import java.util.Map;

/**
 * What a supplier's sheet changes.
 *
 * @param order the number of the order whose link brought it, or ""
 * @param deliveredAgain parts that were sent back to the supplier
 * @param lotDays the new days of lots, by their numbers
 * @param redated parts that were entered before, and whose lot gets new days
 */
record SupplierSheetPlan(
        SupplierSheetTarget target,
        String order,
        List<SupplierSheetRow> added,
        List<StoredPartRecord> deliveredAgain,
        List<LateCertificate> certificates,
        Map<String, LotDates> lotDays,
        List<StoredPartRecord> redated) {
    /** For parts whose record has none. */
    record LateCertificate(SupplierSheetRow row, StoredPartRecord stored) {}

    int pieces() {
        return added.stream().mapToInt(SupplierSheetRow::pieces).sum();
    }

    PartRecordOrigin enteredBy() {
        return order.isEmpty() ? PartRecordOrigin.CUSTOMER : PartRecordOrigin.LINK;
    }
}
