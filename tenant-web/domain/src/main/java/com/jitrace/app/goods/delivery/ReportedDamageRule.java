package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Pieces that were reported as damaged cannot be sold. */
@ApplicationScoped
class ReportedDamageRule implements MovementRule {
    private final Databases databases;

    @Inject
    ReportedDamageRule(Databases databases) {
        this.databases = databases;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, String act) {
        return act.equals("sell");
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        return BlockedGoods.refusals(databases.read(self, session -> DamagedPieces.among(session, movement.shares())));
    }
}
