package com.jitrace.app.supply.purchasing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes and opens a brand's links for people without an account, such as suppliers. The request of such a link works in the name of the account that made it. */
@ApplicationScoped
public class BrandLinkUserContext {
    /** The brand's party, and the secret. */
    private static final Pattern TOKEN = Pattern.compile("([0-9a-f]{32})[\\w-]{43}");

    private static final Set<Role> LINK_MAKERS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);

    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final OrganisationDirectory organisationDirectory;
    private final CurrentUser user;
    private final AccountService accountService;
    private final SecretLinkService secretLinkService;

    @Inject
    BrandLinkUserContext(
            OrganisationDirectory organisationDirectory,
            CurrentUser user,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            AccountService accountService,
            SecretLinkService secretLinkService) {
        this.secretLinkService = secretLinkService;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.organisationDirectory = organisationDirectory;
        this.user = user;
        this.accountService = accountService;
    }

    /** A link of the signed-in user, whose secret leads to the user's brand. Call it outside transactions. */
    public NewSecretLink newLink(SecretLinkPurpose purpose, String subject) {
        return accessGrantorValidityQueries
                .ofLink(user.required())
                .newLink(purpose, subject)
                .withSecretPrefix(organisationDirectory
                        .brandParty(user.required().organisation())
                        .value());
    }

    /** Empty for a link that is unknown or has ended, also because its brand has left. */
    public <T> Optional<T> open(String token, SecretLinkHandler<T> handler) {
        Matcher parts = TOKEN.matcher(token);
        return parts.matches()
                ? organisationDirectory
                        .partyById(new PartyId(parts.group(1)))
                        .filter(found -> found.tenant().equals(found.organisation())
                                && !organisationDirectory.hasEnded(found.organisation()))
                        .flatMap(brand -> secretLinkService.openAt(brand.organisation(), token, handler))
                : Optional.empty();
    }

    /** Returns the name of the link's brand; empty if its grantor may no longer make such links. */
    public Optional<String> actAsGrantor(SecretLink link) {
        Optional<SignedInUser> grantor = accessGrantorValidityQueries.holdsLink(AccessGrantor.of(link), LINK_MAKERS)
                ? accountService.byId(link.accountId())
                : Optional.empty();
        grantor.ifPresent(who -> user.actAs(
                new SignedInUser(
                        link.accountId(), who.organisationId(), "", who.organisationName(), Set.of(Role.BRAND_USER)),
                UserActionChannel.REQUEST));
        return grantor.map(SignedInUser::organisationName);
    }
}
