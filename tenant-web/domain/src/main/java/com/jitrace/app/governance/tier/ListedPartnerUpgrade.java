package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.partner.ListedPartnerJoinedEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Gives a listed partner an organisation under the same party. Each step can be repeated, and the row that lists it goes last. */
@ApplicationScoped
class ListedPartnerUpgrade {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ListedPartnerRepository listed;
    private final Keyring keyring;
    private final EventPublisher eventPublisher;

    @Inject
    ListedPartnerUpgrade(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ListedPartnerRepository listed,
            Keyring keyring,
            EventPublisher eventPublisher) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.listed = listed;
        this.keyring = keyring;
        this.eventPublisher = eventPublisher;
    }

    /** Empty unless this patron has listed it. A row that a restore has brought back does not count for a partner that has an organisation. */
    Optional<ListedPartnerRepository.ListedPartner> find(PartnerAdmitter patron, PartyId party) {
        return databases
                .readOnly(patron.party().tenant(), () -> listed.find(party))
                .filter(found -> found.parent().equals(patron.asParent()))
                .filter(found -> organisationDirectory
                        .partyById(party)
                        .filter(known -> !known.organisation().value().equals(found.organisationId()))
                        .isEmpty());
    }

    /** Makes its database, with its key in it, and returns the id of its organisation. Empty if another request has finished meanwhile. */
    Optional<OrganisationId> prepare(OrganisationId brand, ListedPartnerRepository.ListedPartner partner) {
        PartyId party = partner.partyId();
        if (partner.organisationId().isEmpty()) {
            OrganisationId prepared = organisationDirectory.prepare();
            if (!databases.inTransaction(brand, () -> listed.assign(party, prepared))) {
                organisationDirectory.discardPrepared(prepared);
            }
        }
        return databases
                .readOnly(brand, () -> listed.find(party))
                .map(assigned -> new OrganisationId(assigned.organisationId()))
                .flatMap(id -> databases
                        .inTransaction(brand, () -> listed.seed(brand, party))
                        .map(seed -> {
                            databases.inTransaction(
                                    id, () -> keyring.takeOver(id, party, brand, partner.keyId(), seed));
                            return id;
                        }));
    }

    /** From now on, the party's earlier and later entries reach the organisation. */
    void connect(OrganisationId brand, OrganisationId organisation, PartyId party) {
        organisationDirectory.party(organisation, brand, "partner", party);
    }

    void finish(OrganisationId brand, PartyId party) {
        databases.inTransaction(brand, () -> {
            if (listed.remove(party)) {
                eventPublisher.publish(new ListedPartnerJoinedEvent(party.value()));
            }
            return true;
        });
    }
}
