package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.partner.ListedPartnerJoined;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Gives a listed partner an organisation under the same party. Each step can be repeated, and the row that lists it goes last. */
@ApplicationScoped
class ListedPartnerUpgrade {
    private final Databases databases;
    private final Organisations organisations;
    private final ListedPartnerRepository listed;
    private final Keyring keyring;
    private final Events events;

    @Inject
    ListedPartnerUpgrade(
            Databases databases,
            Organisations organisations,
            ListedPartnerRepository listed,
            Keyring keyring,
            Events events) {
        this.databases = databases;
        this.organisations = organisations;
        this.listed = listed;
        this.keyring = keyring;
        this.events = events;
    }

    /** Empty unless this patron has listed it. A row that a restore has brought back does not count for a partner that has an organisation. */
    Optional<ListedPartnerRepository.ListedPartner> find(Patron patron, String party) {
        return databases
                .readOnly(patron.party().tenant(), () -> listed.find(party))
                .filter(found -> found.parent().equals(patron.asParent()))
                .filter(found -> organisations
                        .partyById(party)
                        .filter(known -> !known.organisation().value().equals(found.organisationId()))
                        .isEmpty());
    }

    /** Makes its database, with its key in it, and returns the id of its organisation. Empty if another request has finished meanwhile. */
    Optional<OrganisationId> prepare(OrganisationId brand, ListedPartnerRepository.ListedPartner partner) {
        String party = partner.partyId();
        if (partner.organisationId().isEmpty()) {
            OrganisationId prepared = organisations.prepare();
            if (!databases.inTransaction(brand, () -> listed.assign(party, prepared))) {
                organisations.discardPrepared(prepared);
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
    void connect(OrganisationId brand, OrganisationId organisation, String party) {
        organisations.party(organisation, brand, "partner", party);
    }

    void finish(OrganisationId brand, String party) {
        databases.inTransaction(brand, () -> {
            if (listed.remove(party)) {
                events.publish(new ListedPartnerJoined(party));
            }
            return true;
        });
    }
}
