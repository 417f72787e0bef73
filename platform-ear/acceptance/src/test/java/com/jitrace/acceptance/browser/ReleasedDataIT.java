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
 * The data folder of each released version must open completely, and what people hold from that version must work. The server's clock begins
 * shortly after the release stopped, so that no licence, key or link has ended, whatever today's date is.
 */
class ReleasedDataIT {
    private static final Duration UPGRADED_AFTER = Duration.ofHours(1);

    /** The link to an export lasts only half an hour. */
    private static final Duration WITH_EXPORT_LINK_UPGRADED_AFTER = Duration.ofMinutes(10);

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
        ShiftedClock clock = clockOf(home, owners.has("exportLink") ? WITH_EXPORT_LINK_UPGRADED_AFTER : UPGRADED_AFTER);
        ReleasedFiles files = ReleasedFiles.readFrom(home);
        try (ReleasedWebhook webhook = new ReleasedWebhook(owners)) {
            JsonObject contents = webhook.moveHere(home, release.contents());
            if (hasFormat5(owners)) {
                new ReleasedNames(owners).renameIn(contents);
            }
            try (RunningPlatform platform = start(home, clock)) {
                Caller anybody = new Caller(platform.url());
                ReleasedAccounts accounts = new ReleasedAccounts(anybody, release, clock);
                Map<String, Caller> byRole = accounts.signInWithPasswordsAndKeys();
                ReleasedSecrets secrets = new ReleasedSecrets(anybody, byRole, owners);
                assertAll(
                        () -> itsPacksRun(release, platform, anybody),
                        () -> answersAreTheSame(new ReleasedAnswers(anybody, contents), byRole),
                        () -> files.areServedUnchanged(anybody),
                        secrets::listTheGlnOfTheWaitingEvent,
                        accounts::aRecoveryCodeWorksOnce,
                        () -> ownersKeepWhatTheyHold(release, owners, anybody, clock),
                        () -> webhook.signsWithItsSecret(byRole),
                        secrets::thePassportKeyOpensItsField,
                        secrets::aTapCountsOnce,
                        secrets::epcisHasItsCaptureEventsAndQuery,
                        secrets::theRouteSellsForItsSecret,
                        () -> secrets.thePartnerOfATierSignsIn(accounts),
                        () -> whatCameWithRelease04Works(secrets),
                        () -> programsOfTheNewestReleaseWork(name, new RecordedCalls(anybody, byRole)),
                        () -> whatCameWithFormat5Works(secrets, accounts),
                        new ReleasedOwners(anybody, owners)::hiddenCodesAreAccepted,
                        () -> theWinePackChecksAProduct(byRole));
            }
        }
        files.keepTheirBytesAndOwners(home);
        if (hasFormat5(owners)) {
            new ReleasedNames(owners).theRowsHaveTheNewNames(home);
        }
    }

    private static boolean hasFormat5(JsonObject owners) {
        return owners.has("openedBottles");
    }

    /** The data of all releases must open, but only the newest release's manual binds the interface. */
    private static void programsOfTheNewestReleaseWork(String name, RecordedCalls calls) throws IOException {
        if (name.equals(Release.NEWEST)) {
            calls.getTheirAnswersAgain(name);
        }
    }

    private static void whatCameWithFormat5Works(ReleasedSecrets secrets, ReleasedAccounts accounts) {
        JsonObject owners = secrets.owners();
        if (!hasFormat5(owners)) {
            return;
        }
        Caller brand = Objects.requireNonNull(secrets.byRole().get("brand-admin"));
        ReleasedNames names = new ReleasedNames(owners);
        ReleasedLinks links = new ReleasedLinks(secrets.anybody(), secrets.byRole(), owners);
        ReleasedBrandRecords records = new ReleasedBrandRecords(secrets.anybody(), brand, owners);
        assertAll(
                () -> names.refillAlertsHaveTheirKindAlsoInEvents(brand),
                () -> names.theChatAndTheDesignAreListed(brand),
                links::theExportLinkGivesItsFile,
                links::theSuppliersLinkShowsItsOrder,
                links::theDealersLinkInvitesItsDealer,
                () -> links.aPasswordIsChosenOnce("staffInvitation", accounts),
                () -> links.aPasswordIsChosenOnce("passwordLink", accounts),
                records::openedBottlesKnowTheirOpeners,
                records::ownRulesStopUntestedGoods,
                records::thePageShowsOnlyTheChosenFields,
                records::listedDealersHaveTheirTerritories,
                records::thePrintedLotAndTheHoldAreKept);
    }

    private static void whatCameWithRelease04Works(ReleasedSecrets secrets) {
        if (secrets.owners().has("voucher")) {
            assertAll(
                    secrets::adoptedSerialsHaveTheirStates,
                    secrets::theDriversLinkTakesAPosition,
                    secrets::theHiddenCodeGivesTheSameVoucher,
                    secrets::theWaitingEventHasMovedItsGoods);
        }
    }

    private static void openWithoutSecrets(String name) throws Exception {
        Release release = Release.named(name);
        Path home = release.unpack();
        ShiftedClock clock = clockOf(home, UPGRADED_AFTER);
        ReleasedFiles files = ReleasedFiles.readFrom(home);
        try (RunningPlatform platform = start(home, clock)) {
            Caller anybody = new Caller(platform.url());
            ReleasedAccounts accounts = new ReleasedAccounts(anybody, release, clock);
            Map<String, Caller> byRole = accounts.signInWithPasswordsAndKeys();
            itsPacksRun(release, platform, anybody);
            answersAreTheSame(new ReleasedAnswers(anybody, release.contents()), byRole);
            files.areServedUnchanged(anybody);
            // the first release had no owners and no second factors
            if (release.owners().isPresent()) {
                accounts.aRecoveryCodeWorksOnce();
                ownersKeepWhatTheyHold(release, release.owners().get(), anybody, clock);
            }
            theWinePackChecksAProduct(byRole);
        }
        files.keepTheirBytesAndOwners(home);
    }

    private static ShiftedClock clockOf(Path home, Duration pause) throws IOException {
        return ShiftedClock.startingAt(Release.stoppedAt(home).plus(pause));
    }

    private static RunningPlatform start(Path home, ShiftedClock clock) throws IOException {
        Path application = clock.copyOf(Release.settings(home).application().war());
        try {
            return Running.start(
                    home,
                    Map.of(
                            "JITRACE_DEMO",
                            "true",
                            "JITRACE_CHAIN_CLOSED",
                            "false",
                            "JITRACE_WAR",
                            application.toString()));
        } finally {
            DataFolder.delete(application);
        }
    }

    private static void itsPacksRun(Release release, RunningPlatform platform, Caller anybody) throws IOException {
        assertThat(platform.packs().refused()).isEmpty();
        assertThat(platform.packs().accepted()).extracting(Accepted::id).contains("wine");
        for (Path jar : release.packs()) {
            String id = jar.getFileName().toString().replace("-pack.jar", "");
            assertThat(platform.packs().accepted())
                    .filteredOn(pack -> pack.id().equals(id))
                    .extracting(Accepted::sha256)
                    .as("the pack as the release built it")
                    .containsExactly(Hash.over(Files.readAllBytes(jar)).hex());
            assertThat(anybody.json("/health/ready").toString()).contains("\"" + id + "\":");
        }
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

    private static void ownersKeepWhatTheyHold(Release release, JsonObject owners, Caller anybody, ShiftedClock clock)
            throws IOException {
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
