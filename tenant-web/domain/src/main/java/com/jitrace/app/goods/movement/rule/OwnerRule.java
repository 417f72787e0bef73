package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** An item that its buyer has registered cannot be taken back until the owner gives it up, although its status in the read model is "sold". */
@ApplicationScoped
class OwnerRule implements MovementRule {
    private final Databases databases;
    private final MovementStepQueries movementStepQueries;

    @Inject
    OwnerRule(Databases databases, MovementStepQueries movementStepQueries) {
        this.databases = databases;
        this.movementStepQueries = movementStepQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.RETURN;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return MovementObstacle.refusals(databases.inTransaction(self, () -> ownedAmong(movement.shares())));
    }

    private List<MovementObstacle> ownedAmong(List<SelectionBrandShare> shares) {
        return shares.stream()
                .flatMap(share -> share.items().stream())
                .flatMap(this::ownedAmong)
                .toList();
    }

    private Stream<MovementObstacle> ownedAmong(BatchItems some) {
        IndexSpan bounds = new IndexSpan(
                some.ranges().ranges().getFirst().first(), some.ranges().last());
        return movementStepQueries.ownedAmong(new BatchRef(some.batch()), bounds).stream()
                .filter(some.ranges()::contains)
                .map(index -> MovementObstacle.of(
                        MovementRefusalReason.OWNED,
                        ItemRangeOrUnit.items(new BatchRef(some.batch()), index, index),
                        ""));
    }
}
