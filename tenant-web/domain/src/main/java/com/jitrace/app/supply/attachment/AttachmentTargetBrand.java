package com.jitrace.app.supply.attachment;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;

/**
 * A brand whose goods the signed-in organisation attaches files to.
 *
 * @param party as which it acts for that brand
 */
public record AttachmentTargetBrand(Party party, String brandName, AttachmentKinds kinds) {
    public OrganisationId brand() {
        return party.tenant();
    }

    public boolean isOwn() {
        return party.tenant().equals(party.organisation());
    }
}
