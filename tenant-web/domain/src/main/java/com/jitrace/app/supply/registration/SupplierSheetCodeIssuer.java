package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.SupplierLabelAdopter;
import com.jitrace.app.goods.code.BatchRefGenerator;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Issues one code for each new part of a sheet, within the supplier's allotment. Refusals are thrown as {@link RefusalRollbackException}. */
@ApplicationScoped
class SupplierSheetCodeIssuer {
    private final UnitOfWork unitOfWork;
    private final SupplierSheetCodeBatchRepository supplierSheetCodeBatchRepository;
    private final BatchRefGenerator batchRefGenerator;
    private final SupplierLabelAdopter supplierLabelAdopter;

    @Inject
    SupplierSheetCodeIssuer(
            UnitOfWork unitOfWork,
            SupplierSheetCodeBatchRepository supplierSheetCodeBatchRepository,
            BatchRefGenerator batchRefGenerator,
            SupplierLabelAdopter supplierLabelAdopter) {
        this.supplierSheetCodeBatchRepository = supplierSheetCodeBatchRepository;
        this.unitOfWork = unitOfWork;
        this.batchRefGenerator = batchRefGenerator;
        this.supplierLabelAdopter = supplierLabelAdopter;
    }

    /** Returns the name of the batch; call it before the transaction. */
    String prepare(SupplierSheetPlan plan) {
        if (plan.target().allotment().hasMarks()) {
            supplierLabelAdopter.prepare(unitOfWork.user().organisation());
        }
        return batchRefGenerator.unusedRef();
    }

    /** It must be the transaction's first read. */
    void lock() {
        supplierSheetCodeBatchRepository.lock();
    }

    /** Returns the submission. */
    long issue(SupplierSheetPlan plan, String ref) {
        return supplierSheetCodeBatchRepository.add(unitOfWork.user(), plan, ref, unitOfWork.now());
    }

    static RefusalRollbackException refused(String key, Object... arguments) {
        return new RefusalRollbackException(List.of(new MovementRefusal("", key).withArguments(arguments)));
    }
}
