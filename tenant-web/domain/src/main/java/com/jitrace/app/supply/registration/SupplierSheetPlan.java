package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.supply.attachment.AttachmentService;
import com.jitrace.app.supply.part.PartRecordOrigin;
import com.jitrace.app.supply.part.StoredPartRecord;
import java.util.List;
import java.util.Map;

/**
 * What a supplier's sheet changes.
 *
 * @param order the number of the order whose link brought it, or ""
 * @param marks what the gate will scan, by the line of a row; none if the parts get labels
 * @param deliveredAgain parts that were sent back to the supplier
 * @param redated parts that were entered before, and whose lot gets new days
 */
record SupplierSheetPlan(
        SupplierSheetTarget target,
        String order,
        List<PartSheetRow> rows,
        Map<Integer, PrintedSerial> marks,
        SupplierLotDayPlan days,
        List<PartSheetRow> added,
        List<StoredPartRecord> deliveredAgain,
        List<AttachmentService.LateCertificate> certificates,
        List<StoredPartRecord> redated) {
    int pieces() {
        return added.stream().mapToInt(PartSheetRow::pieces).sum();
    }

    PartRecordOrigin enteredBy() {
        return order.isEmpty() ? PartRecordOrigin.CUSTOMER : PartRecordOrigin.LINK;
    }
}
