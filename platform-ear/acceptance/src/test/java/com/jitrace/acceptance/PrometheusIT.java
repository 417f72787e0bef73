package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.ArchiveInstallation.Outcome;
import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real Prometheus with the archive's rules watches an upgrade, and then each fault. One test, because each start takes a minute. */
@Tag("deep-installation")
class PrometheusIT {
    private static final Duration TOLD_WITHIN = Duration.ofMinutes(2);
    private static final Duration RECOVERS_WITHIN = Duration.ofMinutes(3);
    private static final String DATABASE = "JiTraceDatabaseDown";
    private static final String NOT_READY = "JiTraceNotReady";
    private static final String STANDSTILL = "JiTraceChainStandsStill";
    private static final String VALIDATOR = "JiTraceValidatorMissing";
    private static final String BACKUP = "JiTraceBackupFails";
    private static final String DISK = "JiTraceDiskNearlyFull";
    private static final String RESTARTS = "JiTraceRestartsRepeatedly";

    private ArchiveInstallation node;
    private String manual = "";

    @BeforeEach
    void install() throws IOException {
        node = new ArchiveInstallation();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void anUpgradeFiresNoAlertAndEachFaultFiresItsOwnWithinTwoMinutes() throws IOException {
        try (ArchiveInstallation installed = node) {
            installed.start();
            manual = Web.get(node.url() + "/manual/docs/operate/monitoring.md").body();
            try (Prometheus prometheus = Prometheus.watch(node)) {
                eachQueryOfTheDashboardHasData(prometheus);
                anUpgradeFiresNothing(prometheus);
            }
            // a new one, to which the upgrade is no earlier restart
            try (Prometheus prometheus = Prometheus.watch(node)) {
                aFrozenDatabase(prometheus);
                aFrozenValidator(prometheus);
                aStandstillAndAFailedBackup(prometheus);
                oneCrashFiresNothing(prometheus);
                aFullDisk(prometheus);
                aSecondCrash(prometheus);
            }
        }
    }

    private void eachQueryOfTheDashboardHasData(Prometheus prometheus) throws IOException {
        Outcome admitted = node.jitrace("first-brand", "--name", "Alpine Tea", "--prefix", "7612345", "--admin", "lea");
        assertThat(admitted.code()).as(admitted.said()).isZero();
        List<String> queries = Client.read(Files.readString(node.program().resolve("etc/jitrace-dashboard.json")))
                .asJsonObject()
                .getJsonArray("panels")
                .getValuesAs(JsonObject.class)
                .stream()
                .flatMap(panel -> panel.getJsonArray("targets").getValuesAs(JsonObject.class).stream())
                .map(target -> target.getString("expr"))
                .toList();
        DeadlinePoller.await(RECOVERS_WITHIN, () -> {
            Web.get(node.url() + "/c/UNKNOWN");
            return queries.stream().allMatch(prometheus::has);
        });
        assertThat(queries).isNotEmpty().allMatch(prometheus::has);
        System.out.println("alerts: each of the dashboard's " + queries.size() + " queries has data");
    }

    private void anUpgradeFiresNothing(Prometheus prometheus) throws IOException {
        node.upgrade();
        awaitCalm(prometheus);
        assertThat(prometheus.has("resets(up[1h]) == 1"))
                .as("it has seen the stop")
                .isTrue();
        assertThat(prometheus.fired()).isEmpty();
        assertThat(doctor(0)).contains("ok     service");
        System.out.println("alerts: the upgrade fired none");
    }

    private void aFrozenDatabase(Prometheus prometheus) throws IOException {
        long begun = System.nanoTime();
        node.freeze("mariadbd");
        awaitAlerts(prometheus, begun, DATABASE, NOT_READY);
        assertThat(doctor(1)).contains("WRONG  database");
        node.thaw();
        awaitCalm(prometheus);
        assertThat(prometheus.fired()).containsOnly(DATABASE, NOT_READY);
    }

    private void aFrozenValidator(Prometheus prometheus) throws IOException {
        long begun = System.nanoTime();
        node.freeze("validator-4");
        awaitAlerts(prometheus, begun, VALIDATOR);
        assertThat(doctor(1)).contains("ok     chain", "WRONG  validators   3 of 4 validators sign");
        node.thaw();
        awaitCalm(prometheus);
    }

    /** Together, because neither causes the other and each takes a minute. */
    private void aStandstillAndAFailedBackup(Prometheus prometheus) throws IOException {
        long begun = System.nanoTime();
        node.freeze("validator-2");
        node.freeze("validator-3");
        Path unmounted = Files.move(node.backups(), node.backups().resolveSibling("unmounted"));
        awaitAlerts(prometheus, begun, STANDSTILL, BACKUP);
        assertThat(doctor(1)).contains("WRONG  chain", "NOTE   backups", "ok     database");
        Files.move(unmounted, node.backups());
        node.thaw();
    }

    private void oneCrashFiresNothing(Prometheus prometheus) throws IOException {
        node.crash();
        node.start();
        awaitCalm(prometheus);
        assertThat(prometheus.fired()).doesNotContain(RESTARTS, DISK);
    }

    private void aFullDisk(Prometheus prometheus) throws IOException {
        long begun = System.nanoTime();
        node.fillDisk();
        awaitAlerts(prometheus, begun, DISK);
        assertThat(doctor(1)).contains("WRONG  disk");
    }

    private void aSecondCrash(Prometheus prometheus) throws IOException {
        long begun = System.nanoTime();
        node.crash();
        awaitAlerts(prometheus, begun, RESTARTS);
        assertThat(prometheus.firing(DISK)).as("it outlives the server").isPresent();
    }

    private void awaitAlerts(Prometheus prometheus, long faultNanos, String... names) {
        for (String name : names) {
            DeadlinePoller.await(
                    TOLD_WITHIN.minusNanos(System.nanoTime() - faultNanos),
                    () -> prometheus.firing(name).isPresent());
            Duration after = Duration.ofNanos(System.nanoTime() - faultNanos);
            JsonObject alert = prometheus
                    .firing(name)
                    .orElseThrow(() -> new AssertionError(name + " has not fired: " + prometheus.query("ALERTS")));
            System.out.println("alerts: " + name + " fired within " + after.toSeconds() + " s");
            assertThat(after).as(name).isLessThanOrEqualTo(TOLD_WITHIN);
            String section = name.toLowerCase(Locale.ROOT);
            assertThat(alert.getJsonObject("annotations").getString("runbook_url"))
                    .isEqualTo(node.url() + "/manual/docs/operate/monitoring.md#" + section);
            assertThat(manual).contains("id=\"" + section + "\"");
        }
    }

    /** Until the node is ready and no critical alert is left, not even a pending one. */
    private static void awaitCalm(Prometheus prometheus) {
        boolean calm = DeadlinePoller.await(
                RECOVERS_WITHIN,
                () -> prometheus.has("jitrace_ready == 1") && !prometheus.has("ALERTS{severity='critical'}"));
        assertThat(calm).as("calm, but has %s", prometheus.query("ALERTS")).isTrue();
    }

    private String doctor(int exitCode) throws IOException {
        Outcome outcome = node.jitrace("doctor");
        outcome.said()
                .lines()
                .filter(line -> line.startsWith("WRONG"))
                .forEach(line -> System.out.println("doctor: " + line));
        assertThat(outcome.code()).as(outcome.said()).isEqualTo(exitCode);
        return outcome.said();
    }
}
