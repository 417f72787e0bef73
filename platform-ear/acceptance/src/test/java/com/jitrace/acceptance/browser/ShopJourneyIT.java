package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.FreshBrand;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** People who handle goods: at the packing line, at the till, and with the files of their own programs. */
class ShopJourneyIT {
    /** Enough codes that one has the letter which another keyboard swaps. */
    private static final int ITEMS = 200;

    private static final int FIRST_AT_TILL = 10;
    private static final int ITEMS_OF_A_TILL = 5;
    private static final int FIRST_FOR_INPUTS = 20;

    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    private static OrganisationClient brand;
    private static String batch;
    private static List<String[]> labels;
    private static Desk worker;
    private static Desk administrator;

    /** Items 1 to 9 wait for the line. */
    @BeforeAll
    static void releaseItems() throws IOException {
        Files.createDirectories(Phone.FILES);
        brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        batch = brand.post(
                        "/api/v1/batches",
                        "{\"product\":\"%s\",\"count\":%d}".formatted(Makers.product(brand, site.gtin(1)), ITEMS))
                .get("batch")
                .getAsString();
        worker = Desk.signIn(site, "brand-user");
        brand.settle();
        brand.post("/api/v1/releases", range(0, 0) + ",\"region\":\"DE-HH\"}");
        brand.post("/api/v1/releases", range(FIRST_AT_TILL, ITEMS - 1) + ",\"region\":\"DE-HH\"}");
        labels = Makers.codes(site, brand, batch);
        administrator = Desk.signIn(site, "brand-admin");
        brand.settle();
    }

    @AfterAll
    static void closeDesks() {
        worker.close();
        administrator.close();
    }

    @Test
    void aTillWithoutANetworkStopsRecallsAndRecordsEachSaleOnce() throws IOException {
        till(FIRST_AT_TILL, "zh-CN").sellAndReconnect(Phone.ALL);
    }

    @Tag("deep-app")
    @Test
    void eachScreenOfTheTillIsAccessible() throws IOException {
        till(FIRST_AT_TILL + ITEMS_OF_A_TILL, "en").sellAndReconnect(true);
    }

    private static OfflineShopWalk till(int first, String language) {
        brand.post("/api/v1/recalls", range(first, first + 1) + ",\"reason\":\"Glass\",\"remedy\":\"Return it\"}");
        Makers.approveAll(site);
        return new OfflineShopWalk(site, labels.subList(first, first + ITEMS_OF_A_TILL), language);
    }

    @Tag("deep-app")
    @Test
    void casesArePacked() {
        new LineWalk(site, labels).aPackerScansWithoutWaitingAndALineSendsItsFile(worker);
        inputs().theJourneyOfAUnitHasItsPlaces();
    }

    @Tag("deep-app")
    @Test
    void aTagIsOrderedTappedAndWithdrawn() {
        new LineWalk(site, labels).aTapOutlivesReloadPlaceAndLanguageButItsLinkWorksOnce(administrator);
    }

    @Tag("deep-app")
    @Test
    void filesAreCorrectedOnThePage() throws IOException {
        inputs().theTemplatesAreServed();
        inputs().aGermanExportIsShownAsItWasReadInThePersonsZone();
        inputs().aCatalogueIsMatchedAndCorrectedOnThePageByItsOwnerAlone(administrator);
    }

    @Tag("deep-app")
    @Test
    void scansAreReadInEachForm() throws IOException {
        inputs().eachFormNamesTheSameItem();
        inputs().aScannerWithAnotherKeyboardIsNamed();
    }

    @Tag("deep-app")
    @Test
    void aLargePhotoIsScaledDown() throws IOException {
        inputs().aPhotoWithTooManyBytesIsDrawnSmallerInTheBrowser();
    }

    private static InputsWalk inputs() {
        return new InputsWalk(site, brand, worker, labels.subList(FIRST_FOR_INPUTS, ITEMS));
    }

    private static String range(int first, int last) {
        return "{\"batch\":\"" + batch + "\",\"first\":" + first + ",\"last\":" + last;
    }
}
