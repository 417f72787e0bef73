package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Parts that have a receiving gate, or that failed at one, may be received only at a gate. */
@ApplicationScoped
class GateRule implements MovementRule {
    private final Databases databases;
    private final EventRecorder eventRecorder;

    @Inject
    GateRule(Databases databases, EventRecorder eventRecorder) {
        this.databases = databases;
        this.eventRecorder = eventRecorder;
    }

    @Override
    public Stage stage() {
        return Stage.ROUTE;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN && act == AuthorisableAct.RECEIVE;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return databases.inTransaction(self, () -> eventRecorder.gateRefusals(movement.act(), movement.shares()));
    }
}
