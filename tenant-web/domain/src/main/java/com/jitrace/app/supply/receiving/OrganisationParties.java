package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.Set;

/**
 * The parties of the signed-in organisation.
 *
 * @param brandParty its own party on the chain; "" when it is no brand and so has no gate
 * @param parties all its parties, for any brand
 */
record OrganisationParties(OrganisationId organisation, PartyId brandParty, Set<PartyId> parties) {
    OrganisationParties {
        parties = Set.copyOf(parties);
    }

    boolean isOwn(PartyId party) {
        return parties.contains(party);
    }
}
