package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.AdoptedSerials;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.supply.part.Allotments;
import com.jitrace.app.supply.part.Draw;
import com.jitrace.app.supply.part.Mandates;
import com.jitrace.app.supply.part.PartNumber;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.Tracing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Checks whether an organisation may register parts of a part number now, and finds the specification for them. */
@ApplicationScoped
class Assignments {
    private final Databases databases;
    private final Organisations organisations;
    private final Allotments allotments;
    private final Mandates mandates;

    @Inject
    Assignments(Databases databases, Organisations organisations, Allotments allotments, Mandates mandates) {
        this.databases = databases;
        this.organisations = organisations;
        this.allotments = allotments;
        this.mandates = mandates;
    }

    /** Empty when it may not: there is no such part number, no party, no drawn codes, or no valid authorisation. */
    Optional<Assignment> find(OrganisationId self, OrganisationId manufacturer, String product) {
        return organisations
                .findParty(self, manufacturer, PartyScope.ACTIVE_OR_OFFERED)
                .flatMap(party -> databases.of(manufacturer, session -> find(session, self, party, product)));
    }

    private Optional<Assignment> find(Session session, OrganisationId self, Party party, String product) {
        PartRepository parts = new PartRepository(session);
        boolean own = party.tenant().equals(self);
        Optional<PartNumber> number = parts.number(product).filter(found -> found.tracing() != Tracing.NONE);
        if (number.isEmpty() || !own && !mandates.covers(session, party.id(), product)) {
            return Optional.empty();
        }
        Set<String> drawn = own
                ? Set.of()
                : allotments
                        .find(session, party.id(), product)
                        .map(allotment -> allotments.draws(session, allotment).stream()
                                .map(Draw::ref)
                                .collect(Collectors.toSet()))
                        .orElse(Set.of());
        return parts.specification(product)
                .map(newest -> new Assignment(
                        party.tenant(),
                        party,
                        own,
                        number.get(),
                        newest,
                        Stream.concat(drawn.stream(), AdoptedSerials.batchesFor(session, party.id(), product).stream())
                                .collect(Collectors.toSet())));
    }
}
