package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import java.io.IOException;

/** The first day of a brand at a public installation. The test uses only the product's pages, and the name server of the brand's domain. */
record FirstDayWalk(PublicSite site, Browser browser) {
    static final String PASSWORD = "four words that do not rhyme";

    void walk() throws IOException {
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
            operators.seeTheNetworkAndTheJars();
            applicant.opensTheAccount();
            applicant.cannotBeImitated();
            try (Winery winery = new Winery(site, browser)) {
                winery.invitesAColleague();
                winery.makesAProduct();
                winery.ordersCodes();
                winery.packs();
                String merchant = winery.invitesADistributor();
                join(merchant, "hanna@merchant");

                winery.seesTheDistributorAuthorised();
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
    }

    /** Opens an account with the link of an invitation and signs in with it. */
    void join(String link, String signInName) {
        try (Desk newcomer =
                Desk.stranger(site, browser, link.substring(site.url().length()))) {
            assertThat(newcomer.page().getByTestId("login")).hasText(signInName);
            newcomer.fill("password", PASSWORD).click("join").isTold("Your account is open.");
        }
    }

    private void aReaderReportsInChinese(String item) {
        try (BrowserContext phone = site.newContext(
                browser,
                new Browser.NewContextOptions()
                        .setViewportSize(360, 740)
                        .setLocale("zh-CN")
                        .setIgnoreHTTPSErrors(true))) {
            Page reader = phone.newPage();
            reader.navigate(item);
            assertThat(reader.getByTestId("verdict")).hasAttribute("data-state", "SOLD");
            reader.getByTestId("locate").click();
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
