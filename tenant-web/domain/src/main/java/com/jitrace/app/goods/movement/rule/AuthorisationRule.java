package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.StaleRefusalChecker;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.AuthorisationChoice;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** A partner needs an authorisation that covers act, products and region. */
@ApplicationScoped
class AuthorisationRule implements MovementRule {
    private final StaleRefusalChecker staleRefusalChecker;
    private final AuthorisationChoice authorisations;

    @Inject
    AuthorisationRule(StaleRefusalChecker staleRefusalChecker, AuthorisationChoice authorisations) {
        this.staleRefusalChecker = staleRefusalChecker;
        this.authorisations = authorisations;
    }

    @Override
    public Stage stage() {
        return Stage.AUTHORISATION;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return procedure == Movement.Procedure.PLAIN;
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        return staleRefusalChecker.confirmed(
                self,
                () -> movement.shares().stream()
                        .flatMap(share -> authorisations.refusal(movement.act(), movement.where(), share).stream())
                        .toList());
    }
}
