package com.jitrace.app.web.monitoring;

import com.jitrace.app.organisation.mail.MailWorker;
import com.jitrace.app.restore.BackupState;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Readiness, backups and the mail queue. */
@ApplicationScoped
class OperatingGauges implements MetricSource {

    private final HealthResponses healthResponses;
    private final BackupState backups;
    private final MailWorker mailWorker;
    private final Clock clock;

    @Inject
    OperatingGauges(HealthResponses healthResponses, BackupState backups, MailWorker mailWorker, Clock clock) {
        this.healthResponses = healthResponses;
        this.backups = backups;
        this.mailWorker = mailWorker;
        this.clock = clock;
    }

    @Override
    public void register(PrometheusRegistry registry) {
        TimeLimitedMetricReader<HealthResponses.State> state = new TimeLimitedMetricReader<>(healthResponses::state);
        TimeLimitedMetricReader<MailWorker.Backlog> backlog = new TimeLimitedMetricReader<>(mailWorker::backlog);
        gauge(
                registry,
                "jitrace_ready",
                "1 while requests can be served",
                () -> Optional.of(state.get().equals(Optional.of(HealthResponses.State.READY)) ? 1L : 0L));
        gauge(
                registry,
                "jitrace_starting",
                "1 while the start prepares the databases",
                () -> Optional.of(state.get().equals(Optional.of(HealthResponses.State.STARTING)) ? 1L : 0L));
        gauge(
                registry,
                "jitrace_backup_age_seconds",
                "Age of this node's last backup; absent before the first",
                () -> backups.last()
                        .map(moment -> Duration.between(moment, clock.instant()).toSeconds()));
        gauge(
                registry,
                "jitrace_backup_failing",
                "1 if the last scheduled backup failed",
                () -> Optional.of(backups.fault().isPresent() ? 1L : 0L));
        gauge(
                registry,
                "jitrace_mail_waiting",
                "Letters that have not left",
                () -> backlog.get().map(MailWorker.Backlog::letters));
        gauge(
                registry,
                "jitrace_mail_lag_seconds",
                "Age of the oldest letter that has not left",
                () -> backlog.get().map(found -> found.oldest().toSeconds()));
        TimeLimitedMetricReader<MailWorker.Dropped> dropped = new TimeLimitedMetricReader<>(mailWorker::dropped);
        gauge(
                registry,
                "jitrace_mail_dropped",
                "Letters that were given up in the last 24 hours",
                () -> dropped.get().map(MailWorker.Dropped::letters));
    }

    private static void gauge(PrometheusRegistry registry, String name, String help, Supplier<Optional<Long>> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(gauge -> value.get().map(Long::doubleValue).ifPresent(gauge::call))
                .register(registry);
    }
}
