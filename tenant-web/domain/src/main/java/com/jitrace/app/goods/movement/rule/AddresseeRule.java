package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.FreshReads;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/** Goods are not shipped to a partner that cannot receive them, such as a printer or a former partner. One that was never authorised may be soon. */
@ApplicationScoped
class AddresseeRule implements MovementRule {

    private final FreshReads reads;
    private final ReadModelQueries readModelQueries;
    private final Partnerships partnerships;
    private final Clock clock;

    @Inject
    AddresseeRule(FreshReads reads, ReadModelQueries readModelQueries, Partnerships partnerships, Clock clock) {
        this.reads = reads;
        this.readModelQueries = readModelQueries;
        this.partnerships = partnerships;
        this.clock = clock;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return procedure == Movement.Procedure.PLAIN && act == Act.SHIP;
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        String to = movement.addressee();
        List<Refusal> refused = List.of(new Refusal("", "partners.may-not-receive"));
        if (partnerships.states(List.of(to)).apply(to) == PartnershipState.ENDED) {
            return refused;
        }
        return movement.shares().stream()
                .map(share -> share.party().tenant())
                .distinct()
                .flatMap(brand -> reads
                        .confirmed(
                                brand,
                                () -> mayReceive(readModelQueries.authorisationsOf(to)) ? List.<Refusal>of() : refused)
                        .stream())
                .toList();
    }

    /** A supplier that may authorise others is sent parts by them. */
    private boolean mayReceive(List<CertifiedAuthorisation> given) {
        return given.isEmpty()
                || given.stream()
                        .anyMatch(auth -> auth.lasts(clock.millis())
                                && (auth.acts().contains(Act.RECEIVE.written())
                                        || auth.acts().contains(Act.AUTHORISE.written())));
    }
}
