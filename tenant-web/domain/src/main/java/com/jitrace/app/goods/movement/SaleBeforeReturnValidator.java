package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds sales that are older than their item's last return, as in the export of a till that repeats earlier days. */
@ApplicationScoped
class SaleBeforeReturnValidator {

    private final Databases databases;
    private final MovementStepQueries movementStepQueries;

    @Inject
    SaleBeforeReturnValidator(Databases databases, MovementStepQueries movementStepQueries) {
        this.databases = databases;
        this.movementStepQueries = movementStepQueries;
    }

    void refuseOlderSales(OrganisationId self, IndependentStepGroup round) {
        Set<PlannedStep> timed = round.accepted().stream()
                .filter(one ->
                        one.step.act() == AuthorisableAct.SELL && one.step.at().isPresent())
                .collect(Collectors.toSet());
        if (timed.isEmpty()) {
            return;
        }
        Set<BatchRef> refs = timed.stream()
                .flatMap(one -> one.items().stream())
                .map(BatchItems::batch)
                .map(BatchRef::new)
                .collect(Collectors.toSet());
        long firstSale = timed.stream().mapToLong(one -> one.at).min().orElseThrow();
        for (MovementStepQueries.Return back :
                databases.readOnly(self, () -> movementStepQueries.returnsCapturedAfter(refs, firstSale))) {
            round.forEachWith(ItemRangeOrUnit.items(back.ref(), back.firstIndex(), back.lastIndex()), (one, items) -> {
                if (timed.contains(one) && one.at < back.capturedAt()) {
                    one.refuse(MovementObstacle.of(MovementRefusalReason.RETURNED_LATER, items, "")
                            .refusal());
                }
            });
        }
    }
}
