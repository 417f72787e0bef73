package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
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
    private final AccountService accountService;

    @Inject
    PartOrderLinkUserContext(
            OrganisationDirectory organisationDirectory,
            CurrentUser user,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            AccountService accountService) {
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.organisationDirectory = organisationDirectory;
        this.user = user;
        this.accountService = accountService;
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
    Optional<OrganisationId> brand(String party) {
        return organisationDirectory
                .partyById(party)
                .filter(found -> found.tenant().equals(found.organisation())
                        && !organisationDirectory.hasEnded(found.organisation()))
                .map(found -> found.organisation());
    }

    /** Returns the name of the account's brand. */
    Optional<String> actAsGrantor(String accountId) {
        Optional<SignedInUser> grantor = accountService.byId(accountId);
        grantor.ifPresent(who -> user.actAs(
                new SignedInUser(accountId, who.organisationId(), "", who.organisationName(), Set.of(Role.BRAND_USER)),
                UserActionChannel.REQUEST));
        return grantor.map(SignedInUser::organisationName);
    }
}
