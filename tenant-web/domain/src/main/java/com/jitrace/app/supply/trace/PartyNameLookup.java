package com.jitrace.app.supply.trace;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds the names of parties as the signed-in organisation knows them. */
@ApplicationScoped
public class PartyNameLookup {
    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;

    private final PartnershipRepository partnershipRepository;

    @Inject
    PartyNameLookup(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            PartnershipRepository partnershipRepository) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;

        this.partnershipRepository = partnershipRepository;
    }

    /** The own name, a brand's public name, a partner's name, or the beginning of the party's id. */
    public String of(PartyId id) {
        Optional<Party> party = organisationDirectory.partyById(id);
        if (party.filter(known -> known.organisation().equals(unitOfWork.user().organisation()))
                .isPresent()) {
            return unitOfWork.user().organisationName();
        }
        return party.filter(known -> known.organisation().equals(known.tenant()))
                .flatMap(known -> organisationDirectory.find(known.organisation()))
                .map(Organisation::name)
                .or(() -> unitOfWork.inTransaction(() -> partnershipRepository.nameOf(id)))
                .orElseGet(() -> id.value().substring(0, Math.min(8, id.value().length())));
    }
}
