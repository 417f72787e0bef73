package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;

/** Lets the request of an order's link work in the name of the account that made the link. */
@ApplicationScoped
class PartOrderLinkUserContext {
    private static final Set<Role> LINK_MAKERS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);

    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final OrganisationDirectory organisationDirectory;
    private final CurrentUser user;

    @Inject
    PartOrderLinkUserContext(
            OrganisationDirectory organisationDirectory,
            CurrentUser user,
            AccessGrantorValidityQueries accessGrantorValidityQueries) {
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.organisationDirectory = organisationDirectory;
        this.user = user;
    }

    AccessGrantor grantor() {
        return accessGrantorValidityQueries.ofLink(user.required());
    }

    boolean mayStillMakeLinks(AccessGrantor grantor) {
        return accessGrantorValidityQueries.holdsLink(grantor, LINK_MAKERS);
    }

    String brandParty() {
        return organisationDirectory.brandParty(user.required().organisation());
    }

    /** Empty for a partner's party, and for a brand that has left. */
    Optional<Organisation> brand(String party) {
        return organisationDirectory
                .partyById(party)
                .filter(found -> found.tenant().equals(found.organisation())
                        && !organisationDirectory.hasEnded(found.organisation()))
                .flatMap(found -> organisationDirectory.find(found.organisation()));
    }

    void actFor(Organisation brand, String accountId) {
        user.actAs(
                new SignedInUser(accountId, brand.id().value(), "", brand.name(), Set.of(Role.BRAND_USER)),
                UserActionChannel.REQUEST);
    }
}
