package com.jitrace.app.goods.transport;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Opens a driver's link while its grantor holds and the partnership of the party that gave it out lasts, and returns that party. */
@Dependent
class DriverLinkHandler implements SecretLinkHandler<String> {
    private static final Set<Role> LINK_MAKERS =
            Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER);

    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final PartnershipService partnershipService;

    @Inject
    DriverLinkHandler(
            AccessGrantorValidityQueries accessGrantorValidityQueries, PartnershipService partnershipService) {
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.partnershipService = partnershipService;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.DRIVER;
    }

    @Override
    public Optional<String> open(SecretLink link) {
        return Optional.of(link.detail())
                .filter(party ->
                        partnershipService.states(List.of(new PartyId(party))).apply(new PartyId(party))
                                != PartnershipState.ENDED)
                .filter(party -> accessGrantorValidityQueries.holdsLink(AccessGrantor.of(link), LINK_MAKERS));
    }
}
