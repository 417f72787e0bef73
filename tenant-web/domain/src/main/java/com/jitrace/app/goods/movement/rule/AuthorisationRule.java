package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.StaleRefusalChecker;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AuthorisationChooser;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** A partner needs an authorisation that covers act, products and region. */
@ApplicationScoped
class AuthorisationRule implements MovementRule {
    private final StaleRefusalChecker staleRefusalChecker;
    private final AuthorisationChooser authorisationChooser;
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final TerritoryQueries territoryQueries;

    @Inject
    AuthorisationRule(
            StaleRefusalChecker staleRefusalChecker,
            AuthorisationChooser authorisationChooser,
            UnitOfWork unitOfWork,
            Databases databases,
            TerritoryQueries territoryQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.territoryQueries = territoryQueries;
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
        List<MovementRefusal> refusals = staleRefusalChecker.confirmed(
                self,
                () -> movement.shares().stream()
                        .flatMap(
                                share -> authorisationChooser.refusal(movement.act(), movement.where(), share).stream())
                        .toList());
        return refusals.stream().map(refusal -> withCities(refusal, movement)).toList();
    }

    /** An authorisation names provinces, but its partner knows its territory by the cities that the brand has given it. */
    private MovementRefusal withCities(MovementRefusal refusal, Movement movement) {
        Party partner = movement.shares().getFirst().party();
        if (refusal.region().isEmpty()
                || movement.shares().stream()
                        .anyMatch(share -> !share.party().id().equals(partner.id()))) {
            return refusal;
        }
        List<String> territory = databases
                .readOnly(partner.tenant(), () -> territoryQueries.cached(partner.id()))
                .lasting(unitOfWork.now());
        return new MovementRefusal(
                refusal.subject(),
                refusal.code(),
                refusal.blocked(),
                refusal.region().map(region -> region.narrowedTo(territory)));
    }
}
