package com.jitrace.app.web.monitoring;

import com.jitrace.app.limit.WorkSlots;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.ToIntFunction;

/** The slots for work that takes much memory, by kind of work. */
@ApplicationScoped
class SlotGauges implements MetricSource {
    @Override
    public void register(PrometheusRegistry registry) {
        add(registry, "jitrace_slots", "Slots for work that takes much memory", WorkSlots::count);
        add(registry, "jitrace_slots_taken", "Slots in use", WorkSlots::taken);
        add(registry, "jitrace_slots_waiting", "Requests that wait for a slot", WorkSlots::waiting);
    }

    private static void add(PrometheusRegistry registry, String name, String help, ToIntFunction<WorkSlots> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("work")
                .callback(gauge -> WorkSlots.known().forEach(some -> gauge.call(value.applyAsInt(some), some.kind())))
                .register(registry);
    }
}
