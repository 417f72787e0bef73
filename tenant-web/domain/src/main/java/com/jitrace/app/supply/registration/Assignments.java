package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.AdoptionQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.supply.part.Draw;
import com.jitrace.app.supply.part.Mandates;
import com.jitrace.app.supply.part.PartAllotmentRepository;
import com.jitrace.app.supply.part.PartDrawRepository;
import com.jitrace.app.supply.part.PartNumber;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.Tracing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks whether an organisation may register parts of a part number now, and finds the specification for them. */
@ApplicationScoped
class Assignments {
    private final Databases databases;
    private final Organisations organisations;

    private final Mandates mandates;
    private final AdoptionQueries adoptionQueries;
    private final PartAllotmentRepository partAllotmentRepository;
    private final PartDrawRepository partDrawRepository;
    private final PartRepository partRepository;

    @Inject
    Assignments(
            Databases databases,
            Organisations organisations,
            Mandates mandates,
            AdoptionQueries adoptionQueries,
            PartAllotmentRepository partAllotmentRepository,
            PartDrawRepository partDrawRepository,
            PartRepository partRepository) {
        this.databases = databases;
        this.organisations = organisations;

        this.mandates = mandates;
        this.adoptionQueries = adoptionQueries;
        this.partAllotmentRepository = partAllotmentRepository;
        this.partDrawRepository = partDrawRepository;
        this.partRepository = partRepository;
    }

    /** Empty when it may not: there is no such part number, no party, no drawn codes, or no valid authorisation. */
    Optional<Assignment> find(OrganisationId self, OrganisationId manufacturer, String product) {
        return organisations
                .findParty(self, manufacturer, PartyScope.ACTIVE_OR_OFFERED)
                .flatMap(party -> databases.inTransaction(manufacturer, () -> find(self, party, product)));
    }

    private Optional<Assignment> find(OrganisationId self, Party party, String product) {

        boolean own = party.tenant().equals(self);
        Optional<PartNumber> number = partRepository.number(product).filter(found -> found.tracing() != Tracing.NONE);
        if (number.isEmpty() || !own && !mandates.covers(party.id(), product)) {
            return Optional.empty();
        }
        Set<String> drawn = own
                ? Set.of()
                : partAllotmentRepository
                        .find(party.id(), product)
                        .map(allotment -> partDrawRepository.draws(allotment).stream()
                                .map(Draw::ref)
                                .collect(Collectors.toSet()))
                        .orElse(Set.of());
        return partRepository
                .specification(product)
                .map(newest -> new Assignment(
                        party.tenant(),
                        party,
                        own,
                        number.get(),
                        newest,
                        Stream.concat(drawn.stream(), adoptionQueries.batchesFor(party.id(), product).stream())
                                .collect(Collectors.toSet())));
    }
}
