package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Shows a manufacturer's recall of a supplied part on the part's own page, because the buyer of a spare has no other label to scan. */
@ApplicationScoped
class SuppliedPartRecallFinder {
    private final Databases databases;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final SupplyLinkRepository supplyLinkRepository;

    @Inject
    SuppliedPartRecallFinder(
            Databases databases,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            SupplyLinkRepository supplyLinkRepository) {
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.readModelQueries = readModelQueries;
        this.supplyLinkRepository = supplyLinkRepository;
    }

    /** The state stays, because the item's proof has only its own entries. Call it outside transactions. */
    Verdict addTo(Verdict verdict) {
        return verdict.isSaid(VerdictRules.SUPPLIED)
                        && verdict.item()
                                .filter(item -> isRecalledByCustomer(item.batch(), item.index()))
                                .isPresent()
                ? verdict.with(
                        verdict.state(),
                        new Verdict.Reason(
                                Verdict.Question.STATUS, Verdict.Answer.DIFFERS, VerdictRules.CUSTOMER_RECALLED, ""))
                : verdict;
    }

    /** A customer may have supplied it to the next. */
    private boolean isRecalledByCustomer(IssuedBatch batch, int index) {
        return databases
                .readOnly(batch.brand(), () -> supplyLinkRepository.standInOf(batch.ref(), index))
                .flatMap(standIn -> codeLookup
                        .findBatch(new BatchRef(standIn.batch()))
                        .filter(theirs ->
                                isRecalled(theirs, standIn.index()) || isRecalledByCustomer(theirs, standIn.index())))
                .isPresent();
    }

    private boolean isRecalled(IssuedBatch batch, int index) {
        return !databases
                .readOnly(batch.brand(), () -> readModelQueries.recalls(batch.productId(), batch.ref(), index))
                .isEmpty();
    }
}
