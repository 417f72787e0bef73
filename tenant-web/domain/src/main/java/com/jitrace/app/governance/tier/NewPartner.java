package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.territory.TerritoryGrant;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A partner that is about to be admitted, from a form without faults.
 *
 * @param organisation empty for one that is only listed
 */
record NewPartner(
        PartnerDirectoryEntry entry,
        AuthorisationPreset preset,
        TerritoryGrant grant,
        Optional<OrganisationId> organisation) {
    static NewPartner of(
            PartnerAdmitter patron,
            String name,
            PartnerForm form,
            Optional<OrganisationId> organisation,
            Supplier<String> newId,
            long now) {
        PartyId party = new PartyId(newId.get());
        return new NewPartner(
                new PartnerDirectoryEntry(party, name, patron.asParent(), form.details()),
                AuthorisationPreset.named(form.kind()).orElseThrow(),
                new TerritoryGrant(patron.authorisation(newId.get(), party, form, now), patron.areas(form)),
                organisation);
    }

    PartyId party() {
        return entry.party();
    }

    boolean isListed() {
        return organisation.isEmpty();
    }

    /** What its admission commits to. A listed partner refers to its own party: without a reference, its name would be taken for an organisation's. */
    CanonicalJson named() {
        return CanonicalJson.EMPTY
                .with("name", entry.name())
                .with("reference", organisation.map(OrganisationId::value).orElse(party().value()));
    }
}
