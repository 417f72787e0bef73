package com.jitrace.app.organisation.partner;

import com.jitrace.app.identifier.PartyId;

/**
 * A partner in its brand's directory.
 *
 * @param parent the party of the partner that admitted it; "" when the brand or the operators did
 */
public record PartnerDirectoryEntry(PartyId party, String name, PartyId parent, PartnerDetails details) {
    /** As other organisations may see it. */
    public PartnerDirectoryEntry withoutDetails() {
        return new PartnerDirectoryEntry(party, name, parent, PartnerDetails.NONE);
    }

    public PartnerLookup.Addressee asAddressee() {
        return new PartnerLookup.Addressee(party, name, details.number());
    }
}
