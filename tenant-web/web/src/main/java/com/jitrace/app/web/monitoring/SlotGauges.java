package com.jitrace.app.web.monitoring;

import com.jitrace.app.limit.MemoryWorkSlots;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.function.ToIntFunction;

/** The slots for work that takes much memory, by kind of work. */
@ApplicationScoped
class SlotGauges implements MetricSource {
    @Override
    public void register(PrometheusRegistry registry) {
        add(registry, "jitrace_slots", "Slots for work that takes much memory", MemoryWorkSlots::count);
        add(registry, "jitrace_slots_taken", "Slots in use", MemoryWorkSlots::taken);
        add(registry, "jitrace_slots_waiting", "Requests that wait for a slot", MemoryWorkSlots::waiting);
    }

    private static void add(
            PrometheusRegistry registry, String name, String help, ToIntFunction<MemoryWorkSlots> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("work")
                .callback(gauge ->
                        MemoryWorkSlots.known().forEach(some -> gauge.call(value.applyAsInt(some), some.kind())))
                .register(registry);
    }
}
