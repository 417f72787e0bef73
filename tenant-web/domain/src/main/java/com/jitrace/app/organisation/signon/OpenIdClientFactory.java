package com.jitrace.app.organisation.signon;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Gives each organisation calls of its own, so that a slow provider holds up no other and cannot take all threads of the server. */
@ApplicationScoped
class OpenIdClientFactory {
    /** Anyone can begin a sign-in, so renewals for people at work are counted apart. */
    enum Purpose {
        SIGN_IN,
        RENEWAL
    }

    private static final int SERVER_CALLS_MAX = 32;
    private static final Duration UNUSED_KEPT = Duration.ofHours(1);

    private record Use(OrganisationId organisation, Purpose purpose) {}

    private final Semaphore signIns = new Semaphore(SERVER_CALLS_MAX);
    private final Semaphore renewals = new Semaphore(SERVER_CALLS_MAX);
    private final Cache<Use, IdentityProviderClient> calls =
            Caffeine.newBuilder().expireAfterAccess(UNUSED_KEPT).build();
    private final AllowedIdentityProviders settings;
    private final Clock clock;

    @Inject
    OpenIdClientFactory(AllowedIdentityProviders settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    OpenIdClient of(OrganisationId organisation, Purpose purpose, IdentityProvider provider)
            throws IdentityProviderException {
        return new OpenIdClient(
                calls.get(
                        new Use(organisation, purpose),
                        use -> new IdentityProviderClient(
                                settings, purpose == Purpose.SIGN_IN ? signIns : renewals, clock)),
                provider);
    }

    /** Reads the discovery document again, because the administrator may just have corrected it. */
    void check(OrganisationId organisation, IdentityProvider provider) throws IdentityProviderException {
        for (Purpose purpose : Purpose.values()) {
            Optional.ofNullable(calls.getIfPresent(new Use(organisation, purpose)))
                    .ifPresent(IdentityProviderClient::forgetDocuments);
        }
        of(organisation, Purpose.SIGN_IN, provider);
    }

    URI back(OrganisationId organisation) {
        return settings.back(organisation);
    }
}
