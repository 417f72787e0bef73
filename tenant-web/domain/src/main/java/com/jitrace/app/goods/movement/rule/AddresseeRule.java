package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.StaleRefusalChecker;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/** Goods are not shipped to a partner that cannot receive them, such as a printer or a former partner. One that was never authorised may be soon. */
@ApplicationScoped
class AddresseeRule implements MovementRule {

    private final StaleRefusalChecker staleRefusalChecker;
    private final ReadModelQueries readModelQueries;
    private final PartnershipService partnershipService;
    private final Clock clock;

    @Inject
    AddresseeRule(
            StaleRefusalChecker staleRefusalChecker,
            ReadModelQueries readModelQueries,
            PartnershipService partnershipService,
            Clock clock) {
        this.staleRefusalChecker = staleRefusalChecker;
        this.readModelQueries = readModelQueries;
        this.partnershipService = partnershipService;
        this.clock = clock;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN && act == AuthorisableAct.SHIP;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        PartyId to = movement.addressee();
        List<MovementRefusal> refused = List.of(new MovementRefusal("", "partners.may-not-receive"));
        if (partnershipService.states(List.of(to)).apply(to) == PartnershipState.ENDED) {
            return refused;
        }
        return movement.shares().stream()
                .map(share -> share.party().tenant())
                .distinct()
                .flatMap(brand -> staleRefusalChecker
                        .confirmed(
                                brand,
                                () -> mayReceive(readModelQueries.authorisationsOf(to))
                                        ? List.<MovementRefusal>of()
                                        : refused)
                        .stream())
                .toList();
    }

    /** A supplier that may authorise others is sent parts by them. */
    private boolean mayReceive(List<CertifiedAuthorisation> given) {
        return given.isEmpty()
                || given.stream()
                        .anyMatch(auth -> auth.lasts(clock.millis())
                                && (auth.acts().contains(AuthorisableAct.RECEIVE.written())
                                        || auth.acts().contains(AuthorisableAct.AUTHORISE.written())));
    }
}
