package com.jitrace.app.web.monitoring;

import com.jitrace.app.organisation.tenancy.DatabaseServers;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.stream.Collectors;

/** Whether each database server answers. Readiness knows only the first one. */
@ApplicationScoped
class DatabaseGauges implements MetricSource {
    private final DatabaseServers servers;

    @Inject
    DatabaseGauges(DatabaseServers servers) {
        this.servers = servers;
    }

    @Override
    public void register(PrometheusRegistry registry) {
        Map<Integer, TimeLimitedMetricReader<Boolean>> probes = servers.logins().keySet().stream()
                .collect(Collectors.toMap(
                        server -> server,
                        server -> new TimeLimitedMetricReader<>(() -> DatabaseServers.answers(server))));
        GaugeWithCallback.builder()
                .name("jitrace_database_up")
                .help("1 while the database server answers")
                .labelNames("server")
                .callback(gauge -> {
                    // all at once, so that several frozen servers do not make the scrape time out
                    probes.values().forEach(TimeLimitedMetricReader::begin);
                    probes.forEach(
                            (server, probe) -> gauge.call(probe.await().orElse(false) ? 1 : 0, server.toString()));
                })
                .register(registry);
    }
}
