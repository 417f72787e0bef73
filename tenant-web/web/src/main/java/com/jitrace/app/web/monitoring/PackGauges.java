package com.jitrace.app.web.monitoring;

import com.jitrace.app.extension.PackRunner;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The faults of industry packs on this web node, by pack and method. */
@ApplicationScoped
class PackGauges implements MetricSource {
    private final PackRunner runner;

    @Inject
    PackGauges(PackRunner runner) {
        this.runner = runner;
    }

    @Override
    public void register(PrometheusRegistry registry) {
        CounterWithCallback.builder()
                .name("jitrace_pack_faults_total")
                .help("Calls of industry packs that failed")
                .labelNames("pack", "method")
                .callback(counter -> runner.faults()
                        .forEach(fault -> counter.call((double) fault.count(), fault.pack(), fault.method())))
                .register(registry);
    }
}
