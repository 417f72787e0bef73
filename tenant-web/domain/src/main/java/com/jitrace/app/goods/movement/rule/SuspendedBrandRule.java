package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** No further item of a suspended brand is released. Released goods move on, because their buyers need the record of the sale. */
@ApplicationScoped
class SuspendedBrandRule implements MovementRule {
    private final Databases databases;
    private final SuspensionQueries suspensionQueries;

    @Inject
    SuspendedBrandRule(Databases databases, SuspensionQueries suspensionQueries) {
        this.databases = databases;
        this.suspensionQueries = suspensionQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN && act == AuthorisableAct.RELEASE;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        boolean suspended = movement.shares().stream()
                .map(share -> share.party().tenant())
                .distinct()
                .anyMatch(brand -> databases.readOnly(brand, suspensionQueries::isInForce));
        return suspended ? List.of(new MovementRefusal("", BrandSuspension.REFUSAL)) : List.of();
    }
}
