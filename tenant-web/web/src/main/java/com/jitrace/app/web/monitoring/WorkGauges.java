package com.jitrace.app.web.monitoring;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkMetrics;
import com.jitrace.app.organisation.background.WorkRunner;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.function.ObjDoubleConsumer;
import java.util.function.ToDoubleFunction;

/** The background work of this web node, by kind. */
@ApplicationScoped
class WorkGauges implements MetricSource {
    private static final double MILLIS_PER_SECOND = 1_000;

    private final WorkRunner runner;

    @Inject
    WorkGauges(WorkRunner runner) {
        this.runner = runner;
    }

    @Override
    public void register(PrometheusRegistry registry) {
        gauge(registry, "jitrace_work_running", "Turns that hold a thread", WorkMetrics::running);
        gauge(registry, "jitrace_work_waiting", "Organisations that wait for a thread", WorkMetrics::waiting);
        gauge(registry, "jitrace_work_parked", "Organisations that wait for a retry or the chain", WorkMetrics::parked);
        gauge(
                registry,
                "jitrace_work_lag_seconds",
                "Longest present wait for a thread",
                work -> work.lagMillis() / MILLIS_PER_SECOND);
        counter(registry, "jitrace_work_turns_total", "Turns that have ended", WorkMetrics::turns);
        counter(registry, "jitrace_work_failures_total", "Steps that failed unexpectedly", WorkMetrics::failures);
        counter(
                registry,
                "jitrace_work_busy_seconds_total",
                "Time that ended turns took",
                work -> work.busyMillis() / MILLIS_PER_SECOND);
    }

    private void gauge(PrometheusRegistry registry, String name, String help, ToDoubleFunction<WorkMetrics> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("kind")
                .callback(gauge -> forEachKind(value, (kind, number) -> gauge.call(number, kind)))
                .register(registry);
    }

    private void counter(PrometheusRegistry registry, String name, String help, ToDoubleFunction<WorkMetrics> value) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames("kind")
                .callback(counter -> forEachKind(value, (kind, number) -> counter.call(number, kind)))
                .register(registry);
    }

    private void forEachKind(ToDoubleFunction<WorkMetrics> value, ObjDoubleConsumer<String> metric) {
        for (WorkKind kind : WorkKind.values()) {
            metric.accept(kind.label(), value.applyAsDouble(runner.metrics(kind)));
        }
    }
}
