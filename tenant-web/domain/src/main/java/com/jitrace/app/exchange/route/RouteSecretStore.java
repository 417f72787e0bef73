package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Stores a route with its secret settings wrapped by the organisation's key, and opens them. */
@ApplicationScoped
public class RouteSecretStore {
    private static final String KIND = "route settings";

    private final Databases databases;
    private final Keyring keyring;
    private final Clock clock;
    private final IntegrationRouteRepository integrationRouteRepository;

    @Inject
    RouteSecretStore(
            Databases databases, Keyring keyring, Clock clock, IntegrationRouteRepository integrationRouteRepository) {
        this.databases = databases;
        this.keyring = keyring;
        this.clock = clock;
        this.integrationRouteRepository = integrationRouteRepository;
    }

    public IntegrationRoute open(OrganisationId organisation, IntegrationRoute route) {
        // read together, so that a new secret is never sent to the address that it replaces
        return databases
                .inTransaction(
                        organisation,
                        () -> integrationRouteRepository
                                .settingsAndKey(route.id())
                                .map(stored -> {
                                    Map<String, String> all =
                                            new HashMap<>(IntegrationRouteJson.texts(stored.getKey()));
                                    all.putAll(IntegrationRouteJson.texts(new String(
                                            keyring.unwrapSecret(organisation, KIND, route.id(), stored.getValue()),
                                            StandardCharsets.UTF_8)));
                                    return new IntegrationRoute(
                                            route.id(),
                                            route.name(),
                                            route.connector(),
                                            route.place(),
                                            Map.copyOf(all),
                                            route.key(),
                                            route.grantor(),
                                            route.everyMinutes(),
                                            route.state());
                                }))
                .orElseThrow(() -> new IntegrationRouteException("routes.gone"));
    }

    void save(String id, IntegrationRouteKind kind, IntegrationRouteForm form) {
        Map<String, String> plain = new TreeMap<>();
        Map<String, String> secret = new TreeMap<>();
        kind.fields().forEach(field -> (field.isSecret() ? secret : plain).put(field.id(), form.setting(field.id())));
        byte[] wrapped = keyring.wrapSecret(
                databases.workingFor(),
                KIND,
                id,
                IntegrationRouteJson.write(secret).getBytes(StandardCharsets.UTF_8));
        integrationRouteRepository.save(id, form.with(form.key(), plain), wrapped, clock.millis());
    }
}
