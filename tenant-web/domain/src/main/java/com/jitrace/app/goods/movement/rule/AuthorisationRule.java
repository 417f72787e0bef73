package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.StaleRefusalChecker;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AuthorisationChooser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** A partner needs an authorisation that covers act, products and region. */
@ApplicationScoped
class AuthorisationRule implements MovementRule {
    private final StaleRefusalChecker staleRefusalChecker;
    private final AuthorisationChooser authorisationChooser;

    @Inject
    AuthorisationRule(StaleRefusalChecker staleRefusalChecker, AuthorisationChooser authorisationChooser) {
        this.staleRefusalChecker = staleRefusalChecker;
        this.authorisationChooser = authorisationChooser;
    }

    @Override
    public Stage stage() {
        return Stage.AUTHORISATION;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return staleRefusalChecker.confirmed(
                self,
                () -> movement.shares().stream()
                        .flatMap(
                                share -> authorisationChooser.refusal(movement.act(), movement.where(), share).stream())
                        .toList());
    }
}
