package com.jitrace.app.extension;

import com.jitrace.app.text.BilingualText;
import com.jitrace.spi.connector.Connector;
import com.jitrace.spi.connector.ConnectorFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The connectors that were accepted at the start. Their code runs like that of packs: with a time limit, and with faults shown to the operator. */
@ApplicationScoped
public class InstalledConnectorRegistry {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(15);

    public sealed interface Outcome<T> {}

    public record Returned<T>(T value) implements Outcome<T> {}

    /** The connector has named a fault of its input. */
    public record Rejected<T>(String code, BilingualText why) implements Outcome<T> {}

    /** The connector is missing, threw an exception or took too long. */
    public record Broken<T>() implements Outcome<T> {}

    private record Installed(Connector code, ConnectorDescription description) {}

    private final Map<String, Installed> installed = new TreeMap<>();
    private final IndustryPackRunner industryPackRunner;

    @Inject
    InstalledConnectorRegistry(@Any Instance<Connector> found, IndustryPackRunner industryPackRunner) {
        this.industryPackRunner = industryPackRunner;
        for (Connector connector : found) {
            industryPackRunner
                    .run(connector.getClass().getName(), "declarations", CALL_LIMIT, () -> describeNew(connector))
                    .ifPresent(description -> installed.put(description.id(), new Installed(connector, description)));
        }
    }

    private ConnectorDescription describeNew(Connector connector) {
        ConnectorDescription description = ConnectorDescription.read(connector);
        if (installed.containsKey(description.id())) {
            throw new IllegalStateException("two connectors have the id " + description.id());
        }
        return description;
    }

    /** By id. */
    public List<ConnectorDescription> all() {
        return installed.values().stream().map(Installed::description).toList();
    }

    /** The only way to a connector's code. */
    public <C extends Connector, T> Outcome<T> call(String id, Class<C> kind, Function<C, T> call) {
        Installed connector = installed.get(id);
        if (connector == null) {
            return new Broken<>();
        }
        Supplier<Outcome<T>> code = () -> {
            try {
                return new Returned<>(Objects.requireNonNull(call.apply(kind.cast(connector.code()))));
            } catch (ConnectorFault fault) {
                return new Rejected<>(
                        fault.phrase().key(), connector.description().say(fault.phrase()));
            }
        };
        return industryPackRunner
                .run(id, kind.getSimpleName(), CALL_LIMIT, code)
                .orElseGet(Broken::new);
    }
}
