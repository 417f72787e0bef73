package com.jitrace.app.web.monitoring;

import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** Answers {@code /metrics}, {@code /health/live} and {@code /health/ready} at an address of its own, which no reader of the public pages reaches. */
@ApplicationScoped
public class MonitoringServer {
    private final Instance<MetricSource> measures;
    private final HealthResponses healthResponses;
    private Optional<HTTPServer> server = Optional.empty();

    @Inject
    MonitoringServer(Instance<MetricSource> measures, HealthResponses healthResponses) {
        this.measures = measures;
        this.healthResponses = healthResponses;
    }

    /** Returns the port, which the system chooses for port 0. */
    public int open(InetSocketAddress address) throws IOException {
        PrometheusRegistry registry = new PrometheusRegistry();
        measures.forEach(some -> some.register(registry));
        JvmMetrics.builder().register(registry);
        HTTPServer opened = HTTPServer.builder()
                .inetAddress(address.getAddress())
                .port(address.getPort())
                .registry(registry)
                .registerHealthHandler(false)
                .defaultHandler(healthResponses::answer)
                .buildAndStart();
        server = Optional.of(opened);
        return opened.getPort();
    }

    @PreDestroy
    void close() {
        server.ifPresent(HTTPServer::close);
    }
}
