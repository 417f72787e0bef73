package com.jitrace.app.web.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.IndustryPackRunner;
import com.jitrace.app.governance.customer.ExpiringLicenceFinder;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.mail.MailWorker;
import com.jitrace.app.organisation.tenancy.DatabaseServers;
import com.jitrace.app.restore.BackupState;
import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.ValidatorView;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive's sample rules against what a monitor really gets. */
@Tag("everyday")
class AlertRulesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Path SHIPPED = Path.of("../../platform-ear/dist/src/archive/etc");

    @Test
    void eachMetricOfTheRulesAndTheDashboardExists(@TempDir Path home) throws IOException {
        Files.writeString(
                Files.createDirectory(home.resolve("run")).resolve("last-backup"),
                APPLICATION.clock().instant().minusSeconds(90).toString());
        PrometheusRegistry registry = new PrometheusRegistry();
        List.of(
                        new RequestDurationMetrics(),
                        new RequestsInFlight(),
                        new DatabaseGauges(APPLICATION.the(DatabaseServers.class)),
                        new WorkGauges(APPLICATION.the(WorkRunner.class)),
                        new IndustryPackFaultGauges(APPLICATION.the(IndustryPackRunner.class)),
                        new LicenceGauges(
                                APPLICATION.the(ExpiringLicenceFinder.class), Runnable::run, APPLICATION.clock()),
                        new PlatformStateGauges(
                                APPLICATION.the(ChainGateway.class),
                                APPLICATION.the(Projector.class),
                                APPLICATION.the(WorkRunner.class),
                                APPLICATION.the(OutboxSender.class)),
                        new OperatingGauges(
                                new HealthResponses(MonitoringServerTest.beans(List.of())),
                                new BackupState(home, true),
                                APPLICATION.the(MailWorker.class),
                                APPLICATION.clock()))
                .forEach(some -> some.register(registry));
        MetricSnapshots metrics = registry.scrape();
        String rules = Files.readString(SHIPPED.resolve("jitrace-alerts.yml"))
                + Files.readString(SHIPPED.resolve("jitrace-dashboard.json"));

        assertThat(Pattern.compile("jitrace_(?!manual\\b)\\w+")
                        .matcher(rules)
                        .results()
                        .map(MatchResult::group))
                .isNotEmpty()
                .isSubsetOf(metrics.stream().flatMap(AlertRulesIT::series).toList());
        GaugeSnapshot age = (GaugeSnapshot)
                registry.scrape("jitrace_backup_age_seconds"::equals).get(0);
        assertThat(age.getDataPoints().getFirst().getValue()).isEqualTo(90);
    }

    @Test
    void missingValidatorsAreCountedOnceTheyAreKnown() {
        assertThat(missingValidators(ValidatorView.missing(0))).containsExactly(0.0);
        assertThat(missingValidators(ValidatorView.missing(0, "v4"))).containsExactly(1.0);
        assertThat(missingValidators(ValidatorView.unsureOf(0, "v4"))).isEmpty();
    }

    private static List<Double> missingValidators(ChainNetworkStatus view) {
        PrometheusRegistry registry = new PrometheusRegistry();
        new PlatformStateGauges(
                        ValidatorView.node(view),
                        APPLICATION.the(Projector.class),
                        APPLICATION.the(WorkRunner.class),
                        APPLICATION.the(OutboxSender.class))
                .register(registry);
        return registry.scrape("jitrace_chain_missing_validators"::equals).stream()
                .flatMap(metric -> ((GaugeSnapshot) metric).getDataPoints().stream())
                .map(GaugeSnapshot.GaugeDataPointSnapshot::getValue)
                .toList();
    }

    @Test
    void eachAlertLinksToItsSectionOfTheManual() throws IOException {
        String manual = Files.readString(Path.of("../../docs/operate/monitoring.md"));
        String[] rules = Files.readString(SHIPPED.resolve("jitrace-alerts.yml")).split("- alert: ", -1);

        assertThat(Stream.of(rules).skip(1)).isNotEmpty().allSatisfy(rule -> {
            String name = rule.lines().findFirst().orElseThrow();
            assertThat(rule).contains("/docs/operate/monitoring.md#" + name.toLowerCase(Locale.ROOT) + "'");
            assertThat(manual).contains("\n### " + name + "\n");
        });
    }

    @Test
    void aNodeThatStartsIsToldFromOneThatFails() {
        assertThat(stateWith(HealthResponses.START)).isEqualTo(HealthResponses.State.STARTING);
        assertThat(stateWith("database")).isEqualTo(HealthResponses.State.NOT_READY);
    }

    private static HealthResponses.State stateWith(String cause) {
        HealthCheck down = () ->
                new HealthCheckResponse("jitrace", HealthCheckResponse.Status.DOWN, Optional.of(Map.of(cause, "no")));
        return new HealthResponses(MonitoringServerTest.beans(List.of(down))).state();
    }

    @Test
    void aDatabaseThatFailsOrHangsCostsOnlyItsOwnMetric() {
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        TimeLimitedMetricReader<Integer> reading = new TimeLimitedMetricReader<>(answer::join);
        assertThat(reading.get()).isEmpty();
        answer.completeExceptionally(new IllegalStateException("the database is away"));
        assertThat(reading.get()).isEmpty();
    }

    private static Stream<String> series(MetricSnapshot metric) {
        String name = metric.getMetadata().getPrometheusName();
        if (metric instanceof HistogramSnapshot) {
            return Stream.of(name + "_bucket", name + "_count");
        }
        return Stream.of(metric instanceof CounterSnapshot ? name + "_total" : name);
    }
}
