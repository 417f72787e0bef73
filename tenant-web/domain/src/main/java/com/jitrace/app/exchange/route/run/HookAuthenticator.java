package com.jitrace.app.exchange.route.run;

import com.jitrace.app.exchange.route.ConnectorCaller;
import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.RouteSecretStore;
import com.jitrace.app.exchange.route.RouteTransportKind;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.spi.connector.HookConnector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** Finds the route that a hook's address names, if the call proves to come from its sender. */
@ApplicationScoped
class HookAuthenticator {
    private static final String SECRET_HEADER = "x-jitrace-secret";
    private static final String BASIC = "Basic ";

    private final OrganisationDirectory organisationDirectory;
    private final Databases databases;
    private final RouteSecretStore routeSecretStore;
    private final ConnectorCaller connectorCaller;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    HookAuthenticator(
            OrganisationDirectory organisationDirectory,
            Databases databases,
            RouteSecretStore routeSecretStore,
            ConnectorCaller connectorCaller,
            IntegrationRouteRepository integrationRouteRepository) {
        this.organisationDirectory = organisationDirectory;
        this.databases = databases;
        this.routeSecretStore = routeSecretStore;
        this.connectorCaller = connectorCaller;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    /** With its secrets. */
    Optional<IntegrationRoute> route(
            OrganisationId organisation, String routeId, Map<String, String> headers, byte[] body) {
        return organisationDirectory
                .find(organisation)
                .filter(found -> !organisationDirectory.hasEnded(organisation))
                .flatMap(found -> databases.readOnly(organisation, () -> integrationRouteRepository.find(routeId)))
                .filter(route -> route.place() == RouteTransportKind.HOOK)
                .map(route -> routeSecretStore.open(organisation, route))
                .filter(route -> isProven(route, headers, body));
    }

    boolean signsItself(IntegrationRoute route) {
        return connectorCaller.is(route, HookConnector.class);
    }

    private boolean isProven(IntegrationRoute route, Map<String, String> headers, byte[] body) {
        if (signsItself(route)) {
            return connectorCaller.call(
                    route, HookConnector.class, (connector, settings) -> connector.isSigned(headers, body, settings));
        }
        String secret = route.setting("hook-secret");
        return !secret.isEmpty()
                && MessageDigest.isEqual(
                        headers.getOrDefault(SECRET_HEADER, basicPassword(headers))
                                .getBytes(StandardCharsets.UTF_8),
                        secret.getBytes(StandardCharsets.UTF_8));
    }

    /** For senders that cannot add a header (RFC 7617); "" if there is none. */
    private static String basicPassword(Map<String, String> headers) {
        String sent = headers.getOrDefault("authorization", "");
        if (!sent.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return "";
        }
        try {
            String login = new String(
                    Base64.getDecoder().decode(sent.substring(BASIC.length()).strip()), StandardCharsets.UTF_8);
            return login.substring(login.indexOf(':') + 1);
        } catch (IllegalArgumentException notBase64) {
            return "";
        }
    }
}
