package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** An item that its buyer has registered cannot be taken back. */
@ApplicationScoped
class OwnerRule implements MovementRule {
    private final Databases databases;
    private final OwnedItemQueries ownedItemQueries;

    @Inject
    OwnerRule(Databases databases, OwnedItemQueries ownedItemQueries) {
        this.databases = databases;
        this.ownedItemQueries = ownedItemQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.RETURN;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return MovementObstacle.refusals(
                databases.inTransaction(self, () -> ownedItemQueries.among(movement.shares())));
    }
}
