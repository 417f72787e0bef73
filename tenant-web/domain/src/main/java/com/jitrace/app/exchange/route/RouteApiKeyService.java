package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.account.ApiKeyAuthenticator;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.ApiKeySettings;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lets a route work in the name of its API key, so that it can do no more than the key, and ends with it. */
@ApplicationScoped
public class RouteApiKeyService {
    private final ApiKeyService apiKeyService;
    private final ApiKeyAuthenticator apiKeyAuthenticator;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final CurrentUser user;
    private final Databases databases;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    RouteApiKeyService(
            ApiKeyService apiKeyService,
            ApiKeyAuthenticator apiKeyAuthenticator,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            CurrentUser user,
            Databases databases,
            IntegrationRouteRepository integrationRouteRepository) {
        this.apiKeyService = apiKeyService;
        this.apiKeyAuthenticator = apiKeyAuthenticator;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.user = user;
        this.databases = databases;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    /** Makes the key's holder the user of this request context. */
    public void actFor(OrganisationId organisation, IntegrationRoute route) {
        String key = apiKeyAuthenticator.newestSuccessor(route.key());
        SignedInUser who = apiKeyAuthenticator
                .holderById(key)
                .map(ApiKeyAuthenticator.KeyHolder::who)
                .filter(one -> one.organisation().equals(organisation))
                .orElseThrow(() -> new IntegrationRouteException("routes.key-ended"));
        if (!accessGrantorValidityQueries.holds(route.grantor())) {
            throw new IntegrationRouteException("routes.access-ended");
        }
        if (!key.equals(route.key())) {
            databases.inTransaction(organisation, () -> {
                integrationRouteRepository.replaceKey(route.id(), route.key(), key);
                return true;
            });
        }
        // a route can try again, so it is refused while the network stands still
        user.actAs(who, UserActionChannel.REQUEST);
    }

    AccessGrantor grantor() {
        return accessGrantorValidityQueries.required(user.required());
    }

    /** The signed-in person's keys that a route of this kind can have. */
    public List<ApiKeyService.Key> usable(IntegrationRouteKind kind) {
        return apiKeyService.own().stream()
                .filter(key -> key.state() == ApiKeyService.State.VALID
                        && (key.scopes().contains(ApiKeyScope.ALL)
                                || key.scopes().contains(kind.scope())))
                .toList();
    }

    /** The id of the chosen key or of a new one, whose secret nobody learns; empty if the person cannot have it. */
    Optional<String> choose(IntegrationRouteKind kind, IntegrationRouteForm form) {
        if (!form.key().isEmpty()) {
            return usable(kind).stream()
                    .map(ApiKeyService.Key::id)
                    .filter(form.key()::equals)
                    .findFirst();
        }
        return apiKeyService
                .create(new ApiKeySettings(form.name(), Set.of(kind.scope()), ApiKeySettings.VALID_MAX))
                .flatMap(apiKeyAuthenticator::idOf);
    }
}
