package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.account.FederatedAccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.grantor.LongLivedAccessKind;
import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The providers of organisations and the refresh tokens of their people, in the control database; secrets are encrypted. */
@ApplicationScoped
class IdentityProviderStore implements LongLivedAccessKind {
    record Setup(IdentityProvider provider, AccessGrantor grantor, long setAt) {}

    /** @param due whether the caller is the one to ask the provider now */
    record Standing(String refreshToken, long vouchedAt, boolean due) {}

    private static final String SECRET = "client secret";
    private static final String TOKEN = "refresh token";

    private final Databases databases;
    private final SecretSealer secretSealer;
    private final FederatedAccountService federatedAccountService;
    private final Clock clock;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final IdentityProviderRepository identityProviderRepository;

    @Inject
    IdentityProviderStore(
            Databases databases,
            SecretSealer secretSealer,
            FederatedAccountService federatedAccountService,
            Clock clock,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            IdentityProviderRepository identityProviderRepository) {
        this.databases = databases;
        this.secretSealer = secretSealer;
        this.federatedAccountService = federatedAccountService;
        this.clock = clock;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.identityProviderRepository = identityProviderRepository;
    }

    Optional<Setup> of(OrganisationId organisation) {
        String id = organisation.value();
        return databases
                .inControlTransaction(() -> identityProviderRepository.findActive(id))
                .map(row -> new Setup(
                        new IdentityProvider(
                                row.kind(),
                                row.issuer(),
                                row.clientId(),
                                secretSealer.open(SECRET, id, row.sealedSecret()),
                                row.scopes(),
                                row.groupClaim(),
                                groups(row.groupRoles())),
                        new AccessGrantor(row.setBy(), row.generation(), ""),
                        row.setAt()));
    }

    boolean isConfirmed(Setup setup) {
        return accessGrantorValidityQueries.holds(setup.grantor());
    }

    @Override
    public String notification() {
        return "security.provider-unconfirmed";
    }

    @Override
    public String page() {
        return "/console/team.xhtml";
    }

    @Override
    public List<AccessGrantor> grantors(OrganisationId organisation) {
        return of(organisation).map(Setup::grantor).stream().toList();
    }

    private static Map<Role, String> groups(String lines) {
        return lines.lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> Role.valueOf(pair[0]), pair -> pair[1]));
    }

    /** Also signs out all who came in by the settings before. */
    void replace(SignedInUser admin, Optional<IdentityProvider> next) {
        String id = admin.organisationId();
        AccessGrantor grantor = accessGrantorValidityQueries.required(admin);
        databases.inControlTransaction(() -> {
            identityProviderRepository.delete(id);
            next.ifPresent(provider -> identityProviderRepository.insert(
                    id,
                    provider,
                    secretSealer.seal(SECRET, id, provider.secret()),
                    admin.accountId(),
                    clock.millis(),
                    grantor.generation()));
            identityProviderRepository.grantedAccounts(id).forEach(account -> endInTransaction(account));
            return true;
        });
    }

    void vouched(String accountId, String refreshToken) {
        databases.inControlTransaction(() -> {
            identityProviderRepository.storeGrant(
                    accountId, secretSealer.seal(TOKEN, accountId, refreshToken), clock.millis());
            return true;
        });
    }

    void keepToken(String accountId, String refreshToken) {
        databases.inControlTransaction(() -> {
            identityProviderRepository.setToken(accountId, secretSealer.seal(TOKEN, accountId, refreshToken));
            return true;
        });
    }

    /** It is due for one caller in each period, because a provider may take a refresh token only once. */
    Optional<Standing> standing(String accountId, Duration period) {
        long now = clock.millis();
        return databases.inControlTransaction(() -> {
            Optional<Standing> found = identityProviderRepository
                    .lockGrant(accountId)
                    .map(grant -> new Standing(
                            secretSealer.open(TOKEN, accountId, grant.sealedToken()),
                            grant.vouchedAt(),
                            now - grant.askedAt() >= period.toMillis()));
            if (found.filter(Standing::due).isPresent()) {
                identityProviderRepository.markAsked(accountId, now);
            }
            return found;
        });
    }

    void end(String accountId) {
        databases.inControlTransaction(() -> {
            endInTransaction(accountId);
            return true;
        });
    }

    private void endInTransaction(String accountId) {
        identityProviderRepository.deleteGrant(accountId);
        federatedAccountService.endSessions(accountId);
    }
}
