package com.jitrace.app.supply.quality;

import com.jitrace.app.pdf.PdfPhoto;
import com.jitrace.app.supply.trace.AffectedProducts;
import com.jitrace.app.supply.trace.FaultImpactSummary;
import java.util.List;

/**
 * What the 8D report of a notice says.
 *
 * @param lots the suppliers' lots among the notice's goods
 * @param photos of the notice's own files
 */
record EightDReport(
        String organisation,
        QualityNoticeViewService.View view,
        Complaint complaint,
        List<QualityClaimView> claims,
        List<SupplierLot> lots,
        FaultImpactSummary reach,
        AffectedProducts products,
        QualityNoticeRecallState recall,
        List<PdfPhoto> photos) {}
