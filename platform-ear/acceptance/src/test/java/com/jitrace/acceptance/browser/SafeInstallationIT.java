package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.acceptance.Backups;
import com.jitrace.launcher.backup.BackupDecryptor;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.settings.BackupSchedule;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An installation with only the required settings, behind the manual's nginx, leaks no secret and no sale, and survives the loss of its data folder. */
@Tag("deep-installation")
class SafeInstallationIT {
    private static final List<String> CLOSED_PATHS =
            List.of("/chain/entries/0", "/chain/blocks?from=1", "/chain/tile/entries/000.p/9", "/epcis/events");
    private static final List<String> RIVALS_QUESTIONS =
            List.of("/api/v1/events", "/api/v1/submissions", "/api/v1/batches", "/api/v1/transports", "/epcis/events");
    private static final List<String> PUBLIC_PATHS =
            List.of("/", "/demo", "/trust/", "/health/ready", "/chain/genesis", "/chain/checkpoint", "/chain/network");

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void nothingLeaksAndNothingIsLost() throws Exception {
        try (PublicSite site = PublicSite.open("safe");
                Playwright playwright = Playwright.create();
                Browser browser = site.browser(playwright)) {
            Path key = Backups.takeRecoveryKey(site.home());
            PlantedSecrets planted = new PlantedSecrets(site, browser);
            planted.plant();
            planted.visitEachLink();
            noPublicAnswerHasASecret(site, browser, planted);
            nobodyElseLearnsOfTheSale(site, browser, planted);

            Backups.awaitNextScheduled(site.home());
            site.stopServer();
            planted.visitEachLink();
            Path backups = BackupSchedule.defaultFolder(site.home());
            noFileHasASecret(site, backups, planted);
            onlyTheRecoveryKeyOpens(backups, key);

            DataFolder.delete(site.home());
            Backups.restore(site.home(), backups, key, Optional.empty());
            site.startServer();
            theDataAreBackAndTheLinksHaveEnded(site, browser, planted);
            System.out.println(
                    "safe installation: " + planted.secrets().size() + " secrets in no log, answer or backup");
        }
    }

    private static void noPublicAnswerHasASecret(PublicSite site, Browser browser, PlantedSecrets planted) {
        try (Desk outsider = Desk.stranger(site, browser, "/")) {
            BrowserClient client = new BrowserClient(outsider);
            PUBLIC_PATHS.forEach(
                    path -> assertThat(client.fetch(path).body()).as(path).doesNotContain(planted.secrets()));
            for (String query : List.of("", "?format=json")) {
                assertThat(client.fetch("/c/" + planted.code() + query).body().replace(planted.code(), ""))
                        .contains("SOLD")
                        .doesNotContain(planted.secrets());
            }
        }
    }

    private static void nobodyElseLearnsOfTheSale(PublicSite site, Browser browser, PlantedSecrets planted) {
        try (Desk outsider = Desk.stranger(site, browser, "/");
                Desk rival = Desk.signIn(site, browser, PlantedSecrets.RIVAL, FirstDayWalk.PASSWORD)) {
            CLOSED_PATHS.forEach(
                    path -> assertThat(new BrowserClient(outsider).fetch(path).status())
                            .as(path)
                            .isIn(401, 403));
            BrowserClient client = new BrowserClient(rival);
            assertThat(client.fetch("/chain/state/item/" + planted.batch() + "/0")
                            .status())
                    .isEqualTo(403);
            assertThat(client.fetch("/api/v1/batches/" + planted.batch()).status())
                    .isEqualTo(404);
            RIVALS_QUESTIONS.forEach(path -> assertThat(client.get(path).toString())
                    .as(path)
                    .doesNotContain(planted.batch(), "retail_selling", "DE-HH"));
        }
    }

    private static void noFileHasASecret(PublicSite site, Path backups, PlantedSecrets planted) throws IOException {
        String[] secrets = planted.secrets().toArray(String[]::new);
        assertThat(Search.in(site.home().resolve("db"), secrets).found(PlantedSecrets.PURCHASE_COST))
                .as("the search finds what is there")
                .isPositive();
        assertThat(Files.readString(site.proxyLogs().resolve("access.log"))).contains("GET /h 303", "GET /h 502");
        for (Path folder : List.of(site.proxyLogs(), site.home().resolve("log"), backups)) {
            Search search = Search.in(folder, secrets);
            assertThat(search.bytes()).as("%s", folder).isPositive();
            assertThat(search.counts()).as("%s", folder).isEmpty();
        }
    }

    /** A search finds nothing in a compressed file either. */
    private static void onlyTheRecoveryKeyOpens(Path backups, Path key) throws IOException {
        try (Stream<Path> files = Files.list(backups)) {
            List<Path> archives =
                    files.filter(file -> file.toString().contains(".tar.gz")).toList();
            assertThat(archives).isNotEmpty();
            for (Path archive : archives) {
                try (InputStream stolen = Files.newInputStream(archive);
                        InputStream opened = new GZIPInputStream(
                                BackupDecryptor.of(List.of(key)).open(archive))) {
                    assertThatThrownBy(() -> new GZIPInputStream(stolen)).isInstanceOf(ZipException.class);
                    assertThat(opened.readAllBytes()).isNotEmpty();
                }
            }
        }
    }

    private static void theDataAreBackAndTheLinksHaveEnded(PublicSite site, Browser browser, PlantedSecrets planted) {
        try (Desk admin = Desk.signIn(site, browser, PlantedSecrets.ADMIN, FirstDayWalk.PASSWORD);
                Desk consumer = Desk.stranger(site, browser, "/c/" + planted.code());
                Desk supplier = Desk.stranger(site, browser, planted.link("order"));
                Desk invited = Desk.stranger(site, browser, planted.link("invitation"));
                Desk reporter = Desk.stranger(site, browser, planted.link("report"))) {
            assertThat(new BrowserClient(admin).get("/api/v1/products").toString())
                    .contains(PlantedSecrets.PURCHASE_COST);
            assertThat(consumer.page().getByTestId("verdict")).hasAttribute("data-state", "SOLD");
            assertThat(supplier.page().getByTestId("link-ended")).isVisible();
            assertThat(invited.page().getByTestId("gone")).isVisible();
            assertThat(reporter.page().getByTestId("reference")).isVisible();
        }
    }
}
