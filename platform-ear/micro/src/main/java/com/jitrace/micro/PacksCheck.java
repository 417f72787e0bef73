package com.jitrace.micro;

import com.jitrace.app.extension.InstalledConnectorRegistry;
import com.jitrace.app.extension.InstalledPackRegistry;
import com.jitrace.app.extension.PackDescription;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * A readiness check that is always up and lists id and version of every loaded pack. The container ignores a pack that it cannot load without any
 * message, so the launcher compares this list with its own.
 */
@Readiness
@ApplicationScoped
public class PacksCheck implements HealthCheck {
    private final InstalledPackRegistry packs;
    private final InstalledConnectorRegistry connectors;

    @Inject
    PacksCheck(InstalledPackRegistry packs, InstalledConnectorRegistry connectors) {
        this.connectors = connectors;
        this.packs = packs;
    }

    @Override
    public HealthCheckResponse call() {
        HealthCheckResponseBuilder response = HealthCheckResponse.named("packs").up();
        connectors.all().forEach(connector -> response.withData(connector.packId(), "connectors"));
        for (PackDescription pack : packs.all()) {
            response.withData(pack.id(), pack.version());
        }
        return response.build();
    }
}
