package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** No further item of a withdrawn product is released. */
@ApplicationScoped
class WithdrawnProductRule implements MovementRule {
    private final Databases databases;
    private final MovementRuleQueries movementRuleQueries;

    @Inject
    WithdrawnProductRule(Databases databases, MovementRuleQueries movementRuleQueries) {
        this.databases = databases;
        this.movementRuleQueries = movementRuleQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN && act == AuthorisableAct.RELEASE;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {

        return databases.inTransaction(self, () -> movementRuleQueries.withdrawnNames(movement)).stream()
                .map(name -> new MovementRefusal("", "product.is-withdrawn").withArguments(name))
                .toList();
    }
}
