package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.Optional;

/** Finds the party that signs an organisation's notes. */
@ApplicationScoped
class SigningPartyFinder {
    private final OrganisationDirectory organisationDirectory;
    private final ChainRulesVersion rules;

    @Inject
    SigningPartyFinder(OrganisationDirectory organisationDirectory, ChainRulesVersion rules) {
        this.organisationDirectory = organisationDirectory;
        this.rules = rules;
    }

    boolean areAllowed() {
        return rules.haveNotes();
    }

    /** Its own party, else always the same of those that it has for its brands; empty while the network takes no notes. */
    Optional<PartyId> of(OrganisationId self) {
        return areAllowed()
                ? organisationDirectory.parties(self, PartyScope.ACTIVE_OR_FORMER).stream()
                        .min(Comparator.comparing(
                                        (Party party) -> !party.tenant().equals(self))
                                .thenComparing(Party::id))
                        .map(Party::id)
                : Optional.empty();
    }
}
