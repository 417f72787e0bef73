package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.SupplierLabelAdopter;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.CodeIssueJob;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.part.AllotmentLookup;
import com.jitrace.app.supply.part.SupplierCodeBatchRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Stores the batch of a sheet's new parts, in the manufacturer's open database. Refusals are thrown as {@link RefusalRollbackException}. */
@Dependent
class SupplierSheetCodeBatchRepository {
    private final QuotaReservation reserving;
    private final CodeIssueJob codeIssueJob;
    private final SupplierLabelAdopter supplierLabelAdopter;
    private final AllotmentLookup allotmentLookup;
    private final CodeBatchRepository codeBatchRepository;
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;

    @Inject
    SupplierSheetCodeBatchRepository(
            QuotaReservation reserving,
            CodeIssueJob codeIssueJob,
            SupplierLabelAdopter supplierLabelAdopter,
            AllotmentLookup allotmentLookup,
            CodeBatchRepository codeBatchRepository,
            SupplierCodeBatchRepository supplierCodeBatchRepository) {
        this.reserving = reserving;
        this.codeIssueJob = codeIssueJob;
        this.supplierLabelAdopter = supplierLabelAdopter;
        this.allotmentLookup = allotmentLookup;
        this.codeBatchRepository = codeBatchRepository;
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
    }

    void lock() {
        allotmentLookup.lock();
    }

    /** Returns the submission. */
    long add(SignedInUser who, SupplierSheetPlan plan, String ref, long now) {
        SupplierSheetTarget target = plan.target();
        long left = allotmentLookup.left(target.allotment());
        if (plan.pieces() > left) {
            throw SupplierSheetCodeIssuer.refused("sheet.over-grant", left);
        } else if (target.allotment().hasMarks()) {
            List<String> marks = plan.added().stream()
                    .flatMap(row -> row.mark().stream())
                    .map(PrintedSerial::text)
                    .toList();
            supplierLabelAdopter
                    .adopt(
                            who,
                            target.part(),
                            "",
                            new SupplierLabelAdopter.ForeignLabels(
                                    ref, target.part().gtin(), SupplierLabelAdopter.OF_MARKS, marks))
                    .ifPresent(fault -> {
                        throw SupplierSheetCodeIssuer.refused(
                                fault.why().key(), fault.why().arguments().toArray());
                    });
        } else if (reserving.reserveWithoutIssue(who, ref, target.part().id(), plan.pieces(), "")
                instanceof CodeOrderService.NotOrdered not) {
            throw SupplierSheetCodeIssuer.refused(not.code(), not.argument());
        } else {
            codeIssueJob.send(
                    who,
                    ref,
                    codeIssueJob.unissued(who.organisation(), ref).orElseThrow().tree());
        }
        supplierCodeBatchRepository.addDraw(target.allotment(), ref, plan.pieces(), who.accountId(), now);
        return codeBatchRepository.submission(ref);
    }
}
