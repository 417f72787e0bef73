package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A consumer checks items, and an owner keeps them in the app. Their main stories run for each change, the others in {@code .ci/deep app}. */
class ConsumerJourneyIT {
    private static final int WIPES = TestSize.of("owners.wipes", 200, 2);
    private static final int FIRST_LOAD_BYTES_MAX = 60 << 10;

    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    private static ItemsForOwners items;

    @BeforeAll
    static void start() throws IOException {
        Files.createDirectories(Phone.FILES);
        items = ItemsForOwners.release(site, WIPES + 40);
    }

    static List<String> languages() {
        return Phone.ALL ? List.of("en", "zh-CN") : List.of("zh-CN");
    }

    @Test
    void aConsumerReadsEachVerdict() throws Exception {
        VerdictPageWalk walk = new VerdictPageWalk(site);
        walk.everyStateReadsWellInBothLanguagesOnAnyScreenByDayAndByNight();
        walk.thePageNeedsNoScript();
        walk.theBrowserIsToldOfThePictureBeforeItReadsThePage();
        walk.thePageSaysNothingOfTheChainUntilItsProofIsOpened();
    }

    @Tag("deep-app")
    @Test
    void aConsumerReadsEachVerdictInEachTranslation() throws Exception {
        new VerdictPageWalk(site).everyStateReadsWellInEachTranslation(items.next());
    }

    @Tag("deep-app")
    @Test
    void aConsumerComparesThePlace() throws Exception {
        new VerdictPageWalk(site).aTypedCityGivesItsAnswerOrItsQuestionInSight();
    }

    @Tag("deep-app")
    @Test
    void manyUnknownCodesNeedAProofOfWork() throws Exception {
        new VerdictPageWalk(site).aReaderOfManyUnknownCodesPaysForEachWithNewWork();
    }

    @Test
    void theBrowserConfirmsTrueAnswersAndNoticesChangedOnes() throws Exception {
        try (ProofTab tab = new ProofTab(site)) {
            ProofWalk walk = new ProofWalk(site, tab);
            walk.whatIsTrueFitsInEveryState();
            walk.aStepWithTheDayOfItsPlaceFits();

            walk.changedWordsOfThePageAreNoticedAndTheProvedOnesWritten();
            walk.aPalletsNewestStepCannotBeLeftOutEither();
        }
    }

    @Tag("deep-app")
    @Test
    void theCheckCopesWithForgedAnswersAndOldBrowsers() throws Exception {
        try (ProofTab tab = new ProofTab(site)) {
            ProofWalk walk = new ProofWalk(site, tab);
            walk.anAnswerThatWasAlteredOnTheWayDoesNotMatch();
            walk.yesterdaysAnswerIsNotTakenForTheLatest();
            walk.aProofWithAPartMissingIsNoConfirmation();
            walk.aChangedVerifierIsNotRun();
            walk.aBrowserWithoutEd25519ChecksWithTheFallback();
            walk.aLostConnectionIsToldAndTheCheckCanBeRepeated();
            walk.aPageThatCameByPlainHttpChecksToo();
        }
    }

    @Test
    void theServedVerifierPassesTheGoldenVectors() throws Exception {
        VerifierWalk walk = new VerifierWalk(site);
        walk.theFileForDownloadIsTheOneThatRunsAndItsHashIsShown();
        walk.everyGoldenVectorPassesInTheBrowser();
    }

    @Tag("deep-app")
    @Test
    void eachPackTellsTheConsumerOfItsStep() throws Exception {
        new IndustriesWalk(site).eachPackTakesAStepAndTellsTheConsumer();
    }

    @Tag("deep-app")
    @Test
    void aPassportsClosedFieldsOpenWithTheBrandsKey() throws IOException {
        new PassportWalk(site).readWithAndWithoutKey();
    }

    @Tag("deep-app")
    @Test
    void theExportedSiteAnswersAndTheCheckersNoticeChanges(@TempDir Path folder) throws IOException {
        new PassportWalk(site).leaveWithTheBrand(folder);
    }

    @Tag("deep-app")
    @Test
    void aBuyerGetsTheItemByReceiptOrByDispute() throws Exception {
        DisputesWalk walk = new DisputesWalk(site, ItemsForOwners.releaseInHamburg(site, 2));
        walk.theBuyerOfACopyIsWarnedAndTheTrueBottleGoesToItsBuyerByTheReceipt();
        walk.theBrandDisputesTheAssistantsRegistrationInPublicAndReadsBothSides();
    }

    @Test
    void aBuyerInWeChatMakesTheSheetBeforeTheRegistrationAndJoinsItWithAnother() throws IOException {
        new HandOverWalk(site, items).registerInWeChatAndJoinTheSheets();
    }

    @Test
    void twoPhonesScanClaimAndHandOver() throws IOException {
        new HandOverWalk(site, items).inPerson();
    }

    @Tag("deep-app")
    @ParameterizedTest
    @MethodSource("languages")
    void aCollectionIsSoldAndOneItemComesBackAsAPresent(String language) {
        new HandOverWalk(site, items).collectionAndPresent(language);
    }

    @Tag("deep-app")
    @Test
    void aSaleByPostFromWeChatToAnOldIphoneSurvivesWipesAndTheSellersRequestForANewKey() throws IOException {
        new HandOverWalk(site, items).byPost();
    }

    @Tag("deep-app")
    @ParameterizedTest
    @MethodSource("languages")
    void anOwnerShowsTheItemReportsItStolenAndReturnsIt(String language) throws IOException {
        new OwnerProofWalk(site, items).showReportAndReturn(language);
    }

    @Tag("deep-app")
    @ParameterizedTest
    @MethodSource("languages")
    void anOwnerStopsAStrangersRecoveryAndChangesTheKey(String language) {
        new OwnerKeyWalk(site, items).vetoAndReplace(language);
    }

    @Tag("deep-app")
    @Test
    void aBrowserThatMayForgetGetsAPasskeyBeforeTheRegistration() {
        new OwnerKeyWalk(site, items).passkeyFirst();
    }

    @Tag("deep-app")
    @Test
    void aPasskeyWithoutItemsIsNotTakenAsTheKey() {
        new OwnerKeyWalk(site, items).refuseEmptyPasskey();
    }

    @Tag("deep-app")
    @Test
    void ownersComeBackAfterTheBrowserForgotEverything() {
        new OwnerKeyWalk(site, items).restoreAfterWipes(WIPES);
    }

    @Tag("deep-app")
    @Test
    void anOwnerHearsOfARecallAndFindsItFirst() {
        new OwnerMessagesWalk(site, items).hearOfRecall();
    }

    @Tag("deep-app")
    @Test
    void anOwnerFindsWarrantyServiceAndChosenNews() {
        new OwnerMessagesWalk(site, items).findWarrantyServiceAndNews();
    }

    @Test
    void theFirstLoadIsSmall() {
        // a service worker can take over in the middle of the load, and its files count with their unpacked size
        try (Phone phone = new Phone(site, site.browser(), "zh-CN", "delete Navigator.prototype.serviceWorker;")) {
            Number bytes = (Number) phone.open("/m/")
                    .sees("scan.point")
                    .page()
                    .evaluate("performance.getEntries().reduce((sum, entry) => sum + (entry.encodedBodySize || 0), 0)");
            System.out.println("owners: first load " + bytes + " bytes as sent");
            assertThat(bytes.intValue()).isBetween(FIRST_LOAD_BYTES_MAX / 4, FIRST_LOAD_BYTES_MAX);
        }
    }
}
