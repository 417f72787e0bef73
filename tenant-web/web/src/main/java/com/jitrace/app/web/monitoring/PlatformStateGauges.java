package com.jitrace.app.web.monitoring;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.TenantConnectionProvider;
import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ValidatorCount;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** What the platform is at, read at each question. */
@ApplicationScoped
class PlatformStateGauges implements MetricSource {
    private static final double MILLIS_PER_SECOND = 1_000;

    private final ChainGateway chain;
    private final Projector projector;
    private final WorkRunner runner;
    private final OutboxSender outbox;

    @Inject
    PlatformStateGauges(ChainGateway chain, Projector projector, WorkRunner runner, OutboxSender outbox) {
        this.chain = chain;
        this.projector = projector;
        this.runner = runner;
        this.outbox = outbox;
    }

    @Override
    public void register(PrometheusRegistry registry) {
        network(
                registry,
                "jitrace_chain_height",
                "Last certified block",
                state -> Optional.of((double) state.height()));
        network(
                registry,
                "jitrace_chain_finality_seconds",
                "Median time from a block's timestamp to its certificate",
                state -> state.finality().map(time -> time.medianMillis() / MILLIS_PER_SECOND));
        network(
                registry,
                "jitrace_chain_block_age_seconds",
                "Time since the last certified block",
                state -> state.ageMillis().map(age -> age / MILLIS_PER_SECOND));
        network(
                registry,
                "jitrace_chain_standstill",
                "1 while no block can become final",
                state -> Optional.of(state.standstill().isPresent() ? 1.0 : 0.0));
        registerValidators(registry);
        network(
                registry,
                "jitrace_chain_shunned_leaders",
                "Validators that the others keep from leading",
                state -> Optional.of((double) state.shunned().stream()
                        .filter(ChainNetworkStatus.Shunned::barred)
                        .count()));
        network(
                registry,
                "jitrace_chain_waiting_batches",
                "Batches that wait for a block",
                state -> Optional.of((double) state.pool().batches()));
        network(
                registry,
                "jitrace_disk_free_bytes",
                "Free space for the data folder",
                state -> state.disk().map(disk -> (double) disk.freeBytes()));
        number(
                registry,
                "jitrace_projection_following",
                "Read models that are not at the last block yet",
                projector::following);
        number(
                registry,
                "jitrace_projection_failing",
                "Read models that stay behind because their database fails",
                () -> projector.behind().size());
        number(
                registry,
                "jitrace_outbox_lag_seconds",
                "Age of the oldest accepted statement that is not final",
                () -> outbox.lagMillis() / MILLIS_PER_SECOND);
        number(
                registry,
                "jitrace_jobs_running",
                "Jobs that run",
                () -> runner.metrics(WorkKind.JOBS).running());
        number(
                registry,
                "jitrace_jobs_waiting",
                "Organisations with waiting jobs",
                () -> runner.metrics(WorkKind.JOBS).waiting());
        number(
                registry,
                "jitrace_outbox_parked",
                "Batches that wait for another organisation's database",
                outbox::parkedBatches);
        number(registry, "jitrace_database_connections", "Database connections in use", TenantConnectionProvider::lent);
    }

    private void registerValidators(PrometheusRegistry registry) {
        validators(registry, "jitrace_chain_validators", "Validators in the set", ValidatorCount::validators);
        validators(registry, "jitrace_chain_quorum", "Signatures that a block needs", ValidatorCount::quorum);
        validators(
                registry,
                "jitrace_chain_signing_validators",
                "Validators that have signed a recent block",
                ValidatorCount::signing);
        validators(
                registry,
                "jitrace_chain_missing_validators",
                "Validators that have signed no recent block",
                count -> count.missing().size());
    }

    /** Absent until the count is known, so that a node that has just started neither raises an alert nor ends one. */
    private void validators(
            PrometheusRegistry registry, String name, String help, ToDoubleFunction<ValidatorCount> value) {
        network(
                registry,
                name,
                help,
                state -> Optional.of(ValidatorCount.of(state))
                        .filter(ValidatorCount::isKnown)
                        .map(value::applyAsDouble));
    }

    private void network(
            PrometheusRegistry registry,
            String name,
            String help,
            Function<ChainNetworkStatus, Optional<Double>> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(gauge -> value.apply(chain.network()).ifPresent(gauge::call))
                .register(registry);
    }

    private static void number(PrometheusRegistry registry, String name, String help, DoubleSupplier value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(gauge -> gauge.call(value.getAsDouble()))
                .register(registry);
    }
}
