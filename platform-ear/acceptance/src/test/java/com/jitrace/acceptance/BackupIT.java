package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.jitrace.acceptance.browser.ChromiumFinder;
import com.jitrace.acceptance.browser.ProofPanel;
import com.jitrace.acceptance.browser.RestoreWalk;
import com.jitrace.launcher.RunningPlatform;
import com.jitrace.launcher.backup.BackupCommands;
import com.jitrace.launcher.backup.RestoreOptions;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.PortOwnerFinder;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A backup under use, the loss of everything, and a restore on an empty folder. */
@Tag("deep-installation")
class BackupIT {
    private static final Map<String, String> DEMO = Map.of("JITRACE_DEMO", "true");
    private static final int FORK = 2;
    private static final int ACCEPTED_BEFORE_MIN = 10;

    private final List<String> said = new ArrayList<>();
    private final Queue<String> accepted = new ConcurrentLinkedQueue<>();

    private static LauncherSettings settings(Path home) {
        Map<String, String> all = Map.of(
                "JITRACE_ROOT", Running.root().toString(), "JITRACE_HOME", home.toString(), "JITRACE_DEMO", "true");
        return LauncherSettings.from(name -> all.getOrDefault(name, ""));
    }

    private void say(String line) {
        System.out.println("[backup] " + line);
        said.add(line);
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS) // two starts and a restore, also on a busy machine
    void aRestoreKeepsWhatWasAcceptedBeforeRevivesNothingRevokedAndTellsTheBrand() throws Exception {
        Path lost = Running.newHome("lost");
        Path folder = Running.newHome("file");
        Path file = folder.resolve("backup.tar.gz.gpg");
        List<String> before;
        String journey;
        List<String[]> codes;
        String[] recalled;
        EndedRights rights;
        String lostSale;
        LaterTrade later;
        Path recoveryKey;
        int monitors = PortOwnerFinder.choose("127.0.0.1", 0);
        try (DemoSite site = DemoSite.start(
                lost,
                Map.of("JITRACE_BACKUP_FOLDER", folder.toString(), "JITRACE_MONITORING", "127.0.0.1:" + monitors))) {
            Client brand = Client.of(site.url(), "brand-admin");
            codes = released(brand, 500);
            recalled = released(brand, 1).getFirst();
            rights = new EndedRights(site);
            sell(brand, codes.getFirst());
            journey = journey(brand, codes.getFirst());
            theScheduledBackupIsMeasured(lost, monitors);
            recoveryKey = Backups.takeRecoveryKey(lost);
            before = backUpUnderUse(brand, codes, lost, file);

            brand.postApproved(
                    "/api/v1/recalls",
                    "{\"batch\":\"" + batch(recalled)
                            + "\",\"reason\":\"glass splinters\",\"remedy\":\"bring it back\"}");
            later = new LaterTrade(site);
            rights.end(site);
            lostSale = sell(brand, codes.getLast());
            keepLotOutOfTheAccessFile(site, brand, later.unsoldLabel());
        }

        Path home = restore(file, lost, recoveryKey);
        SecretFiles.replaceKey(home.resolve("keys/kek"));
        try (DemoSite site = DemoSite.start(home, Map.of())) {
            later.stands(site);
            assertThat(home.resolve("keys/kek.previous")).doesNotExist();
            assertThat(EndedRights.status(site, site.apiKey("brand-admin")))
                    .as("suspended")
                    .isEqualTo(401);
            assertThat(DeadlinePoller.await(
                            Duration.ofMinutes(2),
                            () -> item(Client.withKey(site, ""), recalled)
                                    .getString("state")
                                    .equals("RECALLED")))
                    .isTrue();
            RestoreWalk.review(site, batch(recalled));
            rights.noneWorks(site);

            Client brand = Client.of(site.url(), "brand-admin");
            assertThat(journey(brand, codes.getFirst())).isEqualTo(journey);
            for (String submission : accepted) {
                if (before.contains(submission) || isKnown(brand, submission)) {
                    assertThat(brand.outcome(submission).getString("state")).isEqualTo("FINAL");
                }
            }
            assertThat(Long.parseLong(sell(brand, later.unsoldLabel()))).isGreaterThan(Long.parseLong(lostSale));
            assertThat(isKnown(brand, lostSale)).isFalse();
            proofsHoldWithTheNewKeys(site.started(), brand, later.unsoldLabel());
        }
        assertThat(verify(home)).isZero();
        assertThat(verify(home, lost)).isZero();
        assertThat(verify(lost, home)).isNotEqualTo(FORK);
    }

    private Path restore(Path file, Path newer, Path recoveryKey) throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        Path home = Running.newHome("new");
        assertThat(Backups.restore(home, file, recoveryKey, Optional.of(newer)))
                .contains(
                        "in epoch 1, with new keys",
                        "keeps what the newer chain has certified",
                        "revoked keys are as of",
                        "Holds, marks, recalls")
                .doesNotContain("WARNING");
        assertThat(BackupCommands.restore(
                        settings(home),
                        file,
                        new RestoreOptions(false, Optional.empty(), List.of(recoveryKey)),
                        this::say))
                .isEqualTo(1);
        assertThat(said.getLast()).contains("has data already: chain, db");
        if (TestSize.isFull()) {
            theStartRefusesWithoutTheKey(home);
        }
        return home;
    }

    private static void theScheduledBackupIsMeasured(Path home, int port) throws IOException {
        Backups.awaitScheduled(home);
        assertThat(Web.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics")))
                        .body())
                .contains("\njitrace_backup_age_seconds ", "\njitrace_ready 1.0", "\njitrace_mail_waiting ");
    }

    /** As if it had been released in the last seconds, so that the brand has a lot to name. */
    private static void keepLotOutOfTheAccessFile(DemoSite site, Client brand, String[] code) throws SQLException {
        String product =
                brand.get("/api/v1/products").asJsonArray().getJsonObject(0).getString("id");
        try (Connection database = site.databaseWithProduct(product)) {
            assertThat(JdbcStatements.update(
                            database,
                            "UPDATE production_lot SET created_at = 0 WHERE label = ?",
                            List.of("L-" + batch(code))))
                    .isOne();
        }
    }

    /** Returns the submission. */
    static String sell(Client brand, String[] code) {
        JsonObject answer = brand.post("/api/v1/sales", sale(code));
        brand.awaitFinal(answer);
        return answer.getJsonArray("submissions").getFirst().toString();
    }

    private static boolean isKnown(Client brand, String submission) throws IOException, InterruptedException {
        return brand.send("GET", "/api/v1/submissions/" + submission, "application/json", "")
                        .statusCode()
                != 404;
    }

    private static String batch(String[] code) {
        return code[2].substring(0, 5);
    }

    private static JsonObject item(Client client, String[] code) {
        return (JsonObject) client.get("/api/v1/items/" + code[1] + "/" + code[2]);
    }

    /** The item was sold after the restore, so only the new keys have signed its record. */
    private static void proofsHoldWithTheNewKeys(RunningPlatform platform, Client brand, String[] code)
            throws Exception {
        Path dossier = Files.move(
                brand.fetch("/api/v1/trace/pack?of=" + code[2]), platform.home().resolve("item.zip"));
        assertThat(verify(dossier)).isZero();
        String item = platform.url() + "/01/" + code[1] + "/21/" + code[2];
        try (Playwright playwright = Playwright.create()) {
            Browser browser = ChromiumFinder.launch(playwright);
            assertThat(ProofPanel.check(browser, item, same -> same)).startsWith("ok: ");
            assertThat(ProofPanel.check(browser, item, text -> text.replace("\"height\":", "\"height\":1")))
                    .as("an epoch that the operators did not sign")
                    .startsWith("none: ");
        }
    }

    /** Returns the submissions that were accepted before the backup began. */
    private List<String> backUpUnderUse(Client brand, List<String[]> codes, Path home, Path file) throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Void> use = CompletableFuture.runAsync(() -> {
            for (int i = 1; i < codes.size() - 1 && !done.get(); i++) {
                accepted.add(brand.post("/api/v1/sales", sale(codes.get(i)))
                        .getJsonArray("submissions")
                        .get(0)
                        .toString());
            }
        });
        DeadlinePoller.await(Duration.ofMinutes(2), () -> use.isDone() || accepted.size() >= ACCEPTED_BEFORE_MIN);
        List<String> before = List.copyOf(accepted);
        int code = BackupCommands.backup(settings(home), Optional.of(file), true, this::say);
        done.set(true);
        use.join();
        assertThat(code).as(said.toString()).isZero();
        assertThat(before).hasSizeGreaterThanOrEqualTo(ACCEPTED_BEFORE_MIN);
        return before;
    }

    private static void theStartRefusesWithoutTheKey(Path home) throws IOException {
        Path key = home.resolve("keys/kek");
        Path elsewhere = Files.move(key, home.resolveSibling(home.getFileName() + "-kek"));
        assertThatExceptionOfType(StartFailedException.class)
                .isThrownBy(() -> Running.start(home, DEMO).close())
                .withMessageContaining("The key-encryption key " + key + " is missing, and the database has");
        assertThat(key).doesNotExist();
        Files.move(elsewhere, key);
    }

    static List<String[]> released(Client brand, int count) {
        JsonArray products = brand.get("/api/v1/products").asJsonArray();
        String ref = brand.postFinalOrder(products.getJsonObject(0).getString("id"), count)
                .getString("batch");
        brand.postFinal(
                "/api/v1/releases",
                "{\"batch\":\"" + ref + "\",\"first\":0,\"last\":" + (count - 1) + ",\"region\":\"FR-GES\",\"lot\":\"L-"
                        + ref + "\"}");
        return brand.codes(ref);
    }

    private static String sale(String[] code) {
        return "{\"codes\":[\"" + code[2] + "\"],\"region\":\"FR-ARA\",\"city\":\"Lyon\"}";
    }

    /** The journey of an item that was sold before the backup. */
    private static String journey(Client brand, String[] code) {
        return item(brand, code).getJsonArray("journey").toString();
    }

    private static int verify(Path... places) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-jar",
                Running.root().resolve("chain-ejb/target/chain.jar").toString(),
                "verify"));
        for (Path place : places) {
            command.add(place.toString());
        }
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
