package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.session.RequestOrigin;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Lets an administrator connect the organisation to its identity provider. Not for operators: each of their accounts is one signature. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class SignOnSettingsService {

    private final OpenIdClientFactory openIdClientFactory;
    private final IdentityProviderStore identityProviderStore;
    private final TeamService teamService;
    private final SecurityLog log;

    @Inject
    SignOnSettingsService(
            OpenIdClientFactory openIdClientFactory,
            IdentityProviderStore identityProviderStore,
            TeamService teamService,
            SecurityLog log) {
        this.openIdClientFactory = openIdClientFactory;
        this.identityProviderStore = identityProviderStore;
        this.teamService = teamService;
        this.log = log;
    }

    /** Without its secret. */
    public Optional<IdentityProvider> present() {
        return identityProviderStore
                .of(teamService.leader().organisation())
                .map(setup -> setup.provider().withSecret(""));
    }

    /** Whether it admits nobody until it is saved again. */
    public boolean isSuspended() {
        return identityProviderStore
                .of(teamService.leader().organisation())
                .filter(setup -> !identityProviderStore.isConfirmed(setup))
                .isPresent();
    }

    /** Returns the key of a text when it is refused. An empty secret keeps the stored one, but never for another issuer. */
    public Optional<String> connect(IdentityProvider typed) {
        SignedInUser admin = teamService.leader();
        RequestOrigin.requireRecentFactor();
        IdentityProvider provider = identityProviderStore
                .of(admin.organisation())
                .map(IdentityProviderStore.Setup::provider)
                .filter(old -> typed.secret().isEmpty() && old.issuer().equals(typed.issuer()))
                .map(old -> typed.withSecret(old.secret()))
                .orElse(typed);
        if (!provider.isComplete()
                || !teamService.roles().containsAll(provider.groups().keySet())) {
            return Optional.of("provider.incomplete");
        }
        try {
            openIdClientFactory.check(admin.organisation(), provider);
        } catch (IdentityProviderException fault) {
            return Optional.of("provider." + fault.reason());
        }
        identityProviderStore.replace(admin, Optional.of(provider));
        log.record(admin, SecurityEvent.Kind.PROVIDER_SET, provider.issuer());
        return Optional.empty();
    }

    public void disconnect() {
        SignedInUser admin = teamService.leader();
        RequestOrigin.requireRecentFactor();
        identityProviderStore.replace(admin, Optional.empty());
        log.record(admin, SecurityEvent.Kind.PROVIDER_REMOVED, "");
    }
}
