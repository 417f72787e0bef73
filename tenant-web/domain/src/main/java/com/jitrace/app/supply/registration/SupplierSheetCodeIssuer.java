package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.SupplierLabelAdopter;
import com.jitrace.app.goods.code.BatchRefGenerator;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.CodeIssueJob;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.AllotmentLookup;
import com.jitrace.app.supply.part.SupplierCodeBatchRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** Issues one code for each new part of a sheet, within the supplier's allotment. Refusals are thrown as {@link RefusalRollbackException}. */
@ApplicationScoped
class SupplierSheetCodeIssuer {
    private final UnitOfWork unitOfWork;
    private final QuotaReservation reserving;
    private final CodeIssueJob codeIssueJob;
    private final AllotmentLookup allotmentLookup;
    private final CodeBatchRepository codeBatchRepository;
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;
    private final BatchRefGenerator batchRefGenerator;
    private final SupplierLabelAdopter supplierLabelAdopter;

    @Inject
    SupplierSheetCodeIssuer(
            UnitOfWork unitOfWork,
            QuotaReservation reserving,
            CodeIssueJob codeIssueJob,
            AllotmentLookup allotmentLookup,
            CodeBatchRepository codeBatchRepository,
            SupplierCodeBatchRepository supplierCodeBatchRepository,
            BatchRefGenerator batchRefGenerator,
            SupplierLabelAdopter supplierLabelAdopter) {
        this.reserving = reserving;
        this.codeIssueJob = codeIssueJob;
        this.allotmentLookup = allotmentLookup;
        this.codeBatchRepository = codeBatchRepository;
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
        this.unitOfWork = unitOfWork;
        this.batchRefGenerator = batchRefGenerator;
        this.supplierLabelAdopter = supplierLabelAdopter;
    }

    /** Returns the name of a batch; call it before the transaction. */
    BatchRef prepare(SupplierSheetPlan plan) {
        if (plan.target().allotment().hasMarks()) {
            supplierLabelAdopter.prepare(unitOfWork.user().organisation());
        }
        return batchRefGenerator.unusedRef();
    }

    /** It must be the transaction's first read. */
    void lock() {
        allotmentLookup.lock();
    }

    /** Returns the submission. */
    long issue(SupplierSheetPlan plan, BatchRef ref, List<PartSheetRow> rows) {
        int pieces = rows.stream().mapToInt(PartSheetRow::pieces).sum();
        SignedInUser who = unitOfWork.user();
        SupplierSheetTarget target = plan.target();
        long left = allotmentLookup.left(target.allotment());
        if (pieces > left) {
            throw refused("sheet.over-grant", left);
        } else if (target.allotment().hasMarks()) {
            List<String> marks = rows.stream()
                    .flatMap(row -> Stream.ofNullable(plan.marks().get(row.line())))
                    .map(PrintedSerial::text)
                    .toList();
            supplierLabelAdopter
                    .adopt(
                            who,
                            target.part(),
                            PartyId.NONE,
                            new SupplierLabelAdopter.ForeignLabels(
                                    ref, target.part().gtin(), SupplierLabelAdopter.OF_MARKS, marks))
                    .ifPresent(fault -> {
                        throw refused(fault.why().key(), fault.why().arguments().toArray());
                    });
        } else if (reserving.reserveWithoutIssue(who, ref, target.part().id(), pieces, "")
                instanceof CodeOrderService.NotOrdered not) {
            throw refused(not.code(), not.argument());
        } else {
            codeIssueJob.send(
                    who,
                    ref,
                    codeIssueJob.unissued(who.organisation(), ref).orElseThrow().tree());
        }
        supplierCodeBatchRepository.addDraw(target.allotment(), ref, pieces, who.accountId(), unitOfWork.now());
        return codeBatchRepository.submission(ref);
    }

    static RefusalRollbackException refused(String key, Object... arguments) {
        return new RefusalRollbackException(List.of(new MovementRefusal("", key).withArguments(arguments)));
    }
}
