package com.jitrace.app.web.monitoring;

import com.jitrace.app.extension.IndustryPackRunner;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** The faults of industry packs on this web node, by pack and method. */
@ApplicationScoped
class IndustryPackFaultGauges implements MetricSource {
    private final IndustryPackRunner industryPackRunner;

    @Inject
    IndustryPackFaultGauges(IndustryPackRunner industryPackRunner) {
        this.industryPackRunner = industryPackRunner;
    }

    @Override
    public void register(PrometheusRegistry registry) {
        CounterWithCallback.builder()
                .name("jitrace_pack_faults_total")
                .help("Calls of industry packs that failed")
                .labelNames("pack", "method")
                .callback(counter -> industryPackRunner
                        .faults()
                        .forEach(fault -> counter.call((double) fault.count(), fault.pack(), fault.method())))
                .register(registry);
    }
}
