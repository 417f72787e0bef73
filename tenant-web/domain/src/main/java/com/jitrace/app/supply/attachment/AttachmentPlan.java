package com.jitrace.app.supply.attachment;

import com.jitrace.app.table.FieldFault;
import java.util.List;

/**
 * What a list of requests would do.
 *
 * @param drafts of the requests without a fault
 */
record AttachmentPlan(AttachmentTargetBrand scope, List<Draft> drafts, List<FieldFault> faults) {
    /** @param isNew false if this subject has the file already, or gets it from an earlier request */
    record Draft(AttachmentRequest request, String kind, AttachmentSubject subject, boolean isNew) {}
}
