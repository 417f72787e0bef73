package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.ContentionWalk;
import com.jitrace.acceptance.EpcisWalk;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.MainJobWalk;
import com.jitrace.acceptance.ResolverWalk;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A programmer connects other systems: REST, EPCIS, the resolver, a webhook and a web shop. */
class IntegratorJourneyIT {
    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    private static OrganisationClient brand;
    private static Desk administrator;
    private static Desk distributor;
    private static String batch;
    private static String linkAtDistributor;
    private static String soldPath;
    private static String releasedPath;

    @BeforeAll
    static void releaseShipAndSell() {
        brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        List<String[]> items = Makers.released(site, brand, Makers.product(brand, site.gtin(1)), 6);
        batch = items.getFirst()[2].substring(0, 5);
        linkAtDistributor = items.get(3)[3];
        soldPath = URI.create(items.get(4)[3]).getPath();
        releasedPath = URI.create(items.get(5)[3]).getPath();
        String goods = "{\"codes\":[\"%s\"],\"region\":\"DE-HH\"";
        brand.post("/api/v1/sales", goods.formatted(items.get(4)[2]) + "}");
        brand.post(
                "/api/v1/shipments",
                goods.formatted(linkAtDistributor) + ",\"to\":\"" + site.brand().party(site.partner()) + "\"}");
        brand.settle();
        OrganisationClient partner = new OrganisationClient(site, site.apiKey("distributor"));
        partner.post("/api/v1/receipts", goods.formatted(linkAtDistributor) + "}");
        administrator = Desk.signIn(site, "brand-admin");
        distributor = Desk.signIn(site, "distributor");
        partner.settle();
    }

    @AfterAll
    static void closeDesks() {
        administrator.close();
        distributor.close();
    }

    @Test
    void aProgramTakesAnItemFromTheCatalogueToTheRecall() throws Exception {
        new MainJobWalk(site).oneItemsLifeFromTheCatalogueToTheRecall();
    }

    @Tag("deep-app")
    @Test
    void aCallIsTriedOnTheApiPage() {
        new ApiPageWalk(site).aCallIsTriedWithTheTypedKeyAndNeverWithTheSession(administrator);
    }

    @Test
    void epcisEventsAreCapturedAndQueried() {
        new EpcisWalk(site).eventsAreCommittedAndFoundBesideTheRecords(releasedPath);
    }

    @Tag("deep-app")
    @Test
    void aWebhookReportsADifferenceInADespatch() throws IOException {
        new WebhookWalk(site, brand, administrator, distributor).aDifferenceReachesTheWebhookAndIsMended(batch);
    }

    @Tag("deep-app")
    @Test
    void aWebShopsOrderIsPacked() throws IOException, GeneralSecurityException {
        new ShopRouteWalk(site, distributor).anOrderIsPackedInTheConsole(linkAtDistributor);
    }

    @Test
    void linksAreResolved() throws IOException {
        ResolverWalk walk = new ResolverWalk(site, soldPath);
        walk.anItemsPageNamesItsLinksetAndIsOpenToOtherSites();
        walk.aLotMayHoldASlash();
        walk.aPersonGetsAPageForBadSyntax();
        walk.theHostMayBeWrittenInCapitals();
        walk.theContextThatTheResolverNamesIsServed();
    }

    @Test
    void theServerGuardsItsAnswersAndRefusesBadRequests() throws IOException {
        HttpBaselineWalk walk = new HttpBaselineWalk(site);
        walk.everyAnswerCarriesTheHeadersAndTellsNothingOfTheServer(soldPath);
        walk.fiftyMegabytesAre413WhetherTheirLengthIsDeclaredOrNot();
        walk.anUnknownMethodIs405WithAllowAndAForeignHostIs421();
        walk.badInputIsNeverOurFault();
        walk.aForeignSiteCannotActAndAStolenHandleOpensNothing();
        walk.aVisitorWhoIsNotSignedInHasNoSession();
        walk.aRepeatedPostWithItsKeyIsDoneOnce();
    }

    @Tag("deep-app")
    @Test
    void oneOrganisationDoesNotWaitForAnother() throws SQLException {
        new ContentionWalk(site).aLargeSaleOfOneOrganisationDoesNotKeepAnotherOneWaiting();
    }
}
