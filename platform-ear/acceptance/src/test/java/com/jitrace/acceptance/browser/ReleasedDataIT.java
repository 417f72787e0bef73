package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.Running;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.launcher.RunningPlatform;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.plugins.PluginJarStatus.Accepted;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The data folder of each released version must open completely, and what people hold from that version must work. The server's clock begins an
 * hour after the release stopped, so that no licence, key or link has ended, whatever today's date is.
 */
class ReleasedDataIT {
    private static final Duration UPGRADED_AFTER = Duration.ofHours(1);

    @Test
    void theDataOfTheNewestReleaseOpenWhole() throws Exception {
        openWithSecrets(Release.NEWEST);
    }

    @Tag("deep-installation")
    @ParameterizedTest
    @MethodSource("com.jitrace.acceptance.browser.Release#older")
    void theDataOfAnOlderReleaseOpenWhole(String name) throws Exception {
        if (Release.named(name).owners().filter(owners -> owners.has("webhook")).isPresent()) {
            openWithSecrets(name);
        } else {
            openWithoutSecrets(name);
        }
    }

    /** From 0.3 on, programs, partners and tags hold secrets too. */
    private static void openWithSecrets(String name) throws Exception {
        Release release = Release.named(name);
        JsonObject owners = release.owners().orElseThrow();
        Path home = release.unpack();
        ShiftedClock clock = clockOf(home);
        try (ReleasedWebhook webhook = new ReleasedWebhook(owners)) {
            JsonObject contents = webhook.moveHere(home, release.contents());
            try (RunningPlatform platform = start(home, clock)) {
                Caller anybody = new Caller(platform.url());
                ReleasedAccounts accounts = new ReleasedAccounts(anybody, release, clock);
                Map<String, Caller> byRole = accounts.signInWithPasswordsAndKeys();
                ReleasedSecrets secrets = new ReleasedSecrets(anybody, byRole, owners);
                assertAll(
                        () -> itsPacksRun(release, platform, anybody),
                        () -> answersAreTheSame(new ReleasedAnswers(anybody, contents), byRole),
                        accounts::aRecoveryCodeWorksOnce,
                        () -> ownersKeepWhatTheyHold(release, anybody, clock),
                        () -> webhook.signsWithItsSecret(byRole),
                        secrets::thePassportKeyOpensItsField,
                        secrets::aTapCountsOnce,
                        secrets::epcisHasItsCaptureEventsAndQuery,
                        secrets::theRouteSellsForItsSecret,
                        () -> secrets.thePartnerOfATierSignsIn(accounts),
                        () -> whatCameWithRelease04Works(secrets),
                        () -> new RecordedCalls(anybody, byRole).getTheirAnswersAgain(name),
                        new ReleasedOwners(anybody, owners)::hiddenCodesAreAccepted,
                        () -> theWinePackChecksAProduct(byRole));
            }
        }
    }

    private static void whatCameWithRelease04Works(ReleasedSecrets secrets) {
        if (secrets.owners().has("voucher")) {
            assertAll(
                    secrets::adoptedSerialsHaveTheirStates,
                    secrets::theDriversLinkTakesAPosition,
                    secrets::theHiddenCodeGivesTheSameVoucher,
                    secrets::theWaitingEventMovesItsGoodsWhenItsGlnIsListed);
        }
    }

    private static void openWithoutSecrets(String name) throws Exception {
        Release release = Release.named(name);
        Path home = release.unpack();
        ShiftedClock clock = clockOf(home);
        try (RunningPlatform platform = start(home, clock)) {
            Caller anybody = new Caller(platform.url());
            ReleasedAccounts accounts = new ReleasedAccounts(anybody, release, clock);
            Map<String, Caller> byRole = accounts.signInWithPasswordsAndKeys();
            itsPacksRun(release, platform, anybody);
            assertThat(anybody.get("/packs/wine/panel.css").statusCode()).isEqualTo(200);
            answersAreTheSame(new ReleasedAnswers(anybody, release.contents()), byRole);
            // the first release had no owners and no second factors, and no calls were recorded from it
            if (release.owners().isPresent()) {
                accounts.aRecoveryCodeWorksOnce();
                ownersKeepWhatTheyHold(release, anybody, clock);
                new RecordedCalls(anybody, byRole).getTheirAnswersAgain(name);
            }
            theWinePackChecksAProduct(byRole);
        }
    }

    private static ShiftedClock clockOf(Path home) throws IOException {
        return ShiftedClock.startingAt(Release.stoppedAt(home).plus(UPGRADED_AFTER));
    }

    private static RunningPlatform start(Path home, ShiftedClock clock) throws IOException {
        Path application = clock.copyOf(Release.settings(home).application().war());
        try {
            return Running.start(home, Map.of("JITRACE_DEMO", "true", "JITRACE_WAR", application.toString()));
        } finally {
            DataFolder.delete(application);
        }
    }

    private static void itsPacksRun(Release release, RunningPlatform platform, Caller anybody) throws IOException {
        assertThat(platform.packs().refused()).isEmpty();
        assertThat(release.packs()).isNotEmpty().allSatisfy(jar -> {
            String id = jar.getFileName().toString().replace("-pack.jar", "");
            assertThat(platform.packs().accepted())
                    .filteredOn(pack -> pack.id().equals(id))
                    .extracting(Accepted::sha256)
                    .as("the pack as the release built it")
                    .containsExactly(Hash.over(Files.readAllBytes(jar)).hex());
            assertThat(anybody.json("/health/ready").toString()).contains("\"" + id + "\":");
        });
    }

    /** Comes before the steps that change what was recorded. */
    private static void answersAreTheSame(ReleasedAnswers answers, Map<String, Caller> byRole) {
        answers.theLogBeginsWithTheCheckpoint();
        answers.itemsHaveTheirStates();
        answers.listsAreTheSame(byRole);
    }

    private static void theWinePackChecksAProduct(Map<String, Caller> byRole) {
        Caller brand = Objects.requireNonNull(byRole.get("brand-admin"));
        String file = "gtin,name,wine.kind,wine.alcohol,wine.volume\n9506000777016,Helan Red,red,%s,750\n";
        assertThat(brand.call("POST", "/api/v1/products", "text/csv", file.formatted("130.0"))
                        .body())
                .contains("wine.alcohol");
        assertThat(brand.call("POST", "/api/v1/products", "text/csv", file.formatted("13.5"))
                        .statusCode())
                .isEqualTo(202);
    }

    private static void ownersKeepWhatTheyHold(Release release, Caller anybody, ShiftedClock clock) throws IOException {
        JsonObject owners = release.owners().orElseThrow();
        ReleasedOwners records = new ReleasedOwners(anybody, owners);
        records.itemsHaveTheirOwners();
        records.proofLinksAnswer();
        records.theReportCanBeFollowed();
        try (Playwright playwright = Playwright.create();
                Browser browser = ChromiumFinder.launch(playwright)) {
            new ReleasedCertificates(anybody, release.folder(), owners).hold(browser, clock);
            ReleasedPhones phones = new ReleasedPhones(anybody, browser, owners, clock);
            phones.sheetsGiveTheirKeys();
            phones.sheetsBringTheirOwnersBack();
            phones.invitationsCanBeTaken();
            if (owners.has("receiptCode")) {
                phones.theReceiptCodeAndTheMailLinkWork();
            }
        }
    }
}
