package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The first day of a brand at a public installation. The test uses only the product's pages, and the name server of the brand's domain. */
class FirstDayIT {
    static final String PASSWORD = "four words that do not rhyme";

    private static PublicSite site;
    private static Playwright playwright;
    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        site = PublicSite.open("day");
        playwright = Playwright.create();
        browser = site.browser(playwright);
    }

    @AfterAll
    static void stop() {
        playwright.close();
        site.close();
    }

    @Test
    void aBrandComesInAndItsFirstDayWorks() throws IOException {
        join(site.operatorLink("op1"), "op1");
        join(site.operatorLink("op2"), "op2");
        Newcomer applicant = new Newcomer(site, browser);
        applicant.applies();
        try (Desk one = Desk.signIn(site, browser, "op1", PASSWORD);
                Desk two = Desk.signIn(site, browser, "op2", PASSWORD)) {
            Operators operators = new Operators(one, two);
            operators.findNoProof();
            applicant.provesTheDomain();
            operators.admit("Helan Estate", 2_000);
            applicant.opensTheAccount();
            applicant.cannotBeImitated();
            try (Winery winery = new Winery(site, browser)) {
                winery.invitesAColleague();
                winery.makesAProduct();
                winery.ordersCodes();
                winery.packs();
                String merchant = winery.invitesADistributor();
                join(merchant, "hanna@merchant");
                operators.admitPartner("Handel am Fleet");
                winery.authorises();
                winery.ships();
                try (Merchant hanna = new Merchant(site, browser, winery)) {
                    hanna.receivesWithOneDamagedAndThreeMissing();
                    hanna.sellsFive();
                    winery.settlesTheDelivery();
                    hanna.sendsTheBrokenOneBack();
                    winery.takesTheBrokenOneBack();
                    aReaderReportsInChinese(winery.item(0));
                    winery.readsTheReport("瓶盖松了，酒味不对。我在上海买的。");
                    winery.recallsTheLot();
                    hanna.cannotSellWhatIsRecalled();
                }
                winery.findsALostPassword();
            }
        }
        System.out.println("first day: " + Desk.clicks() + " clicks, " + Desk.loads() + " page loads");
    }

    @Test
    void theLimitsCountForTheAddressThatTheProxySaw() throws IOException {
        ProxyWalk walk = new ProxyWalk(site);
        walk.twoVisitorsHaveSeparateLimits();
        walk.aVisitorCannotInventAnAddress();
        walk.aForgedHeaderFromAnUntrustedPeerChangesNothing();
    }

    /** Opens an account with the link of an invitation and signs in with it. */
    private static void join(String link, String signInName) {
        try (Desk newcomer =
                Desk.stranger(site, browser, link.substring(site.url().length()))) {
            assertThat(newcomer.page().getByTestId("login")).hasText(signInName);
            newcomer.fill("password", PASSWORD).click("join").isTold("Your account is open.");
        }
    }

    private static void aReaderReportsInChinese(String item) {
        try (BrowserContext phone = site.newContext(
                browser,
                new Browser.NewContextOptions()
                        .setViewportSize(360, 740)
                        .setLocale("zh-CN")
                        .setIgnoreHTTPSErrors(true))) {
            Page reader = phone.newPage();
            reader.navigate(item);
            assertThat(reader.getByTestId("verdict")).hasAttribute("data-state", "SOLD");
            Desk.shoot(reader, "day-reader");
            reader.getByTestId("check-place").click();
            reader.getByTestId("city").fill("上海");
            reader.getByTestId("city-go").click();
            assertThat(reader.getByTestId("chosen")).containsText("上海");
            reader.getByTestId("report-problem").click();
            reader.getByTestId("kind-FAULTY").check();
            reader.getByTestId("next").click();
            reader.getByTestId("details").fill("瓶盖松了，酒味不对。我在上海买的。");
            reader.getByTestId("shop").fill("老张烟酒店");
            reader.getByTestId("city").fill("上海");
            reader.getByTestId("send").click();
            assertThat(reader.getByTestId("reference")).isVisible();
            Desk.shoot(reader, "day-reported");
        }
    }
}
