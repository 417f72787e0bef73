package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The work of a brand at the console, after its first day. The main stories of a brand and a distributor run for each change, the others in {@code .ci/deep app}. */
class BrandJourneyIT {
    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    private static BrandOffice office;

    @BeforeAll
    static void open() {
        office = new BrandOffice(site);
    }

    @AfterAll
    static void close() {
        office.close();
    }

    @Tag("deep-app")
    @Test
    void aProductIsDescribedTranslatedAndShownWithItsFiles() throws IOException {
        new ProductWalk(office).describeAndPublish();
    }

    /** The client waits for "100 Continue", because it could miss the answer of a server that stops reading. */
    @Test
    void theServerRefusesAVideoAboveItsLimit() throws IOException {
        HttpResponse<String> answer = site.send(HttpRequest.newBuilder(URI.create(site.url() + "/api/v1/media"))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Authorization", "Bearer " + site.apiKey("brand-admin"))
                .header("Content-Type", "video/mp4")
                .expectContinue(true)
                .POST(BodyPublishers.ofByteArray(new byte[(50 << 20) + 1])));
        assertThat(answer.statusCode()).isEqualTo(413);
        assertThat(answer.body()).contains("At most 52428800 bytes are taken here.");
    }

    @Tag("deep-app")
    @Test
    void aBrandSeesItsWordsBeforeConsumersDo() {
        new ProductWalk(office).previewWords();
    }

    @Tag("deep-app")
    @Test
    void labelsGoToAPrinterAndTheWastedOnesAreCancelled() throws IOException {
        new PrintingWalk(office).walk();
    }

    @Tag("deep-app")
    @Test
    void itemsArePackedAndACaseIsShippedWhole() {
        new WarehouseWalk(office).packAndShip();
    }

    @Tag("deep-app")
    @Test
    void anOpenListFollowsChangesAndRefusesAStaleRow() {
        new WarehouseWalk(office).followChanges();
    }

    @Tag("deep-app")
    @Test
    void aPersonApprovesFindsAndShipsByKeyboardAlone() {
        new WarehouseWalk(office).workByKeyboard();
    }

    @Tag("deep-app")
    @Test
    void aListIsSortedPagedExportedAndWorkedInBulkByKeyboard() {
        new ListWalk(office).walk();
    }

    @Test
    void aLotIsShippedSoldAndRecalled() {
        new LotWalk(office).walk();
    }

    @Test
    void aPartnerSellsInItsShopUntilThePartnershipEnds() {
        new TradeWalk(office).walk();
    }

    @Tag("deep-app")
    @Test
    void aConsumerReportsAProblemAndReadsTheAnswer() throws IOException {
        new ReportWalk(office).walk();
    }

    @Tag("deep-app")
    @Test
    void divertedGoodsAppearOnTheOverviewAndTheMap() {
        new CasesWalk(office).findDiversion();
    }

    @Tag("deep-app")
    @Test
    void aReportedItemIsAskedAboutDecidedAndProved(@TempDir Path folder) throws IOException {
        new CasesWalk(office).decideReport(folder);
    }

    @Tag("deep-app")
    @Test
    void stolenGoodsAreFoundInAShop() throws IOException {
        new MarketWalk(office).findStolenGoodsInAShop();
    }

    @Tag("deep-app")
    @Test
    void aPersonIsAppointedDisabledAndErased() {
        new TeamWalk(office).appointAndErase();
    }

    @Tag("deep-app")
    @Test
    void aPersonChangesThePassword() {
        new TeamWalk(office).changePassword();
    }

    @Tag("deep-app")
    @Test
    void formsWorkWithoutScriptAndSigningOutEndsTheSession() throws IOException {
        new TeamWalk(office).workWithoutScript();
    }

    @Tag("deep-app")
    @Test
    void aSecondBrandSignsWithItsOwnKey() throws IOException {
        new OwnKeyWalk(office).makeKeyAndSign();
    }

    @Tag("deep-app")
    @Test
    void anOwnKeyVetoesItsLossAndIsHandedToAProgram(@TempDir Path folder) throws IOException, InterruptedException {
        new OwnKeyWalk(office).vetoAndHandOver(folder);
    }

    @Tag("deep-app")
    @Test
    void formsSayWhatToCorrect() {
        new FormRefusalsWalk(office).walk();
    }

    @Tag("deep-app")
    @Test
    void aConsumerIsWarnedOfChangedFiles() {
        new ProductWalk(office).changeFilesOnTheirWay();
    }

    @Tag("deep-app")
    @Test
    void aPasswordLinkOfAnOperatorIsConfirmedByAnother() {
        new TeamWalk(office).confirmPasswordLink();
    }

    @Tag("deep-app")
    @Test
    void aForeignLinkAndARemovedCodeReachTheBrand() {
        new MarketWalk(office).followReportsWithoutACode();
    }
}
