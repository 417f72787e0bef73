package com.jitrace.app.exchange.route;

import com.jitrace.app.extension.ConnectorDescription;
import com.jitrace.app.extension.InstalledConnectorRegistry;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import com.jitrace.spi.connector.Connector;
import com.jitrace.spi.connector.ConnectorSetting;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Calls a route's connector, which gets only the settings that it has declared. */
@ApplicationScoped
public class ConnectorCaller {
    private static final int HEAP_BYTES_PER_BYTE = 64;

    /** The shipped connectors stop before they take more. */
    private static final long HEAP_BYTES_MAX = 96L << 20;

    private final InstalledConnectorRegistry installedConnectorRegistry;

    @Inject
    ConnectorCaller(InstalledConnectorRegistry installedConnectorRegistry) {
        this.installedConnectorRegistry = installedConnectorRegistry;
    }

    public boolean is(IntegrationRoute route, Class<? extends Connector> kind) {
        return described(route.connector()).anyMatch(connector -> connector.is(kind));
    }

    /** @throws IntegrationRouteException with the connector's own sentence, or if it is broken */
    public <C extends Connector, T> T call(
            IntegrationRoute route, Class<C> kind, BiFunction<C, Map<String, String>, T> call) {
        return call(route.connector(), route::setting, kind, call);
    }

    /** The same for a call that parses a file or an answer of so many bytes; throws {@link com.jitrace.app.limit.NoFreeSlotException}. */
    public <C extends Connector, T> T read(
            IntegrationRoute route, Class<C> kind, int bytes, BiFunction<C, Map<String, String>, T> call) {
        try (MemoryWorkSlots.Slot memory =
                ReadMemoryBudget.reserve(Math.min(HEAP_BYTES_MAX, (long) bytes * HEAP_BYTES_PER_BYTE))) {
            return call(route, kind, call);
        }
    }

    /** What the connector says against these settings. */
    Optional<IntegrationRouteFault> settingsFault(IntegrationRouteForm form) {
        try {
            described(form.connector())
                    .forEach(known -> call(known.id(), form::setting, Connector.class, (connector, settings) -> {
                        connector.checkSettings(settings);
                        return true;
                    }));
            return Optional.empty();
        } catch (IntegrationRouteException e) {
            return Optional.of(e.fault());
        }
    }

    private <C extends Connector, T> T call(
            String connectorId,
            UnaryOperator<String> values,
            Class<C> kind,
            BiFunction<C, Map<String, String>, T> call) {
        Map<String, String> settings = described(connectorId)
                .flatMap(connector -> connector.settings().stream())
                .map(ConnectorSetting::id)
                .distinct()
                .collect(Collectors.toMap(id -> id, values));
        InstalledConnectorRegistry.Outcome<T> outcome =
                installedConnectorRegistry.call(connectorId, kind, connector -> call.apply(connector, settings));
        return switch (outcome) {
            case InstalledConnectorRegistry.Returned<T> returned -> returned.value();
            case InstalledConnectorRegistry.Rejected<T> rejected ->
                throw new IntegrationRouteException(IntegrationRouteFault.worded(rejected.code(), rejected.why()));
            case InstalledConnectorRegistry.Broken<T> broken ->
                throw new IntegrationRouteException("routes.connector-broken");
        };
    }

    private Stream<ConnectorDescription> described(String id) {
        return installedConnectorRegistry.all().stream()
                .filter(connector -> connector.id().equals(id));
    }
}
