package com.jitrace.app.web.monitoring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** Measures of one part of the platform. They name no person, organisation or item. */
interface MetricSource {
    void register(PrometheusRegistry registry);
}
