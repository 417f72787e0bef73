package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.IntegrationRouteKind;
import com.jitrace.app.exchange.route.RouteApiKeyService;
import com.jitrace.app.exchange.route.RouteKindRegistry;
import com.jitrace.app.exchange.route.RouteSecretStore;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.chainstatus.ChainUnavailableException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.function.Function;

/** Does work in the name of a route's key, and words what keeps it from being done. */
@ApplicationScoped
class RouteKeyContext {
    private final RouteKindRegistry routeKindRegistry;
    private final RouteSecretStore routeSecretStore;
    private final RouteApiKeyService routeApiKeyService;
    private final Instance<RequestContextController> controllers;

    @Inject
    RouteKeyContext(
            RouteKindRegistry routeKindRegistry,
            RouteSecretStore routeSecretStore,
            RouteApiKeyService routeApiKeyService,
            Instance<RequestContextController> controllers) {
        this.routeKindRegistry = routeKindRegistry;
        this.routeSecretStore = routeSecretStore;
        this.routeApiKeyService = routeApiKeyService;
        this.controllers = controllers;
    }

    IntegrationRoute withSecrets(OrganisationId organisation, IntegrationRoute route) {
        return routeSecretStore.open(organisation, route);
    }

    <T> T run(OrganisationId organisation, IntegrationRoute route, Function<IntegrationRouteKind, T> work) {
        RequestContextController request = controllers.get();
        boolean opened = request.activate();
        try {
            routeApiKeyService.actFor(organisation, route);
            return work.apply(routeKindRegistry.of(route));
        } catch (AccessDeniedException e) {
            throw new IntegrationRouteException("routes.not-allowed");
        } catch (ChainUnavailableException e) {
            throw new IntegrationRouteException("routes.standstill");
        } catch (NoFreeSlotException e) {
            throw new IntegrationRouteException("routes.busy");
        } finally {
            if (opened) {
                request.deactivate();
            }
            controllers.destroy(request);
        }
    }
}
