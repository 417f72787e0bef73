package com.jitrace.app.web.monitoring;

import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Unit;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;

/** How long requests take, by the part of the platform that answers. */
@ApplicationScoped
public class RequestDurationMetrics implements MetricSource {
    private static final Map<String, String> AREAS = Map.of(
            "01", "verdict",
            "c", "verdict",
            "api", "api",
            "epcis", "api",
            "chain", "chain",
            "console", "console",
            "static", "static",
            "media", "media");
    private static final double[] BOUNDS_SECONDS = {0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30};

    private final Histogram times = Histogram.builder()
            .name("jitrace_http_request_duration")
            .unit(Unit.SECONDS)
            .help("Time to answer a request, by area and class of the status")
            .labelNames("area", "status")
            .classicOnly()
            .classicUpperBounds(BOUNDS_SECONDS)
            .build();

    @Override
    public void register(PrometheusRegistry registry) {
        registry.register(times);
    }

    void add(String path, int status, long nanos) {
        times.labelValues(area(path), status / 100 + "xx").observe(Unit.nanosToSeconds(nanos));
    }

    /** The answers to codes are the area {@code verdict}. */
    static String area(String path) {
        String[] segments = path.split("/", 3);
        return segments.length < 2 ? "other" : AREAS.getOrDefault(segments[1], "other");
    }
}
