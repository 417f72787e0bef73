package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The distributor's user at the console. */
final class Merchant implements AutoCloseable {
    private static final int DAMAGED = 59;
    private static final int MISSING_FROM = 56;
    private final Desk hanna;
    private final Winery winery;

    Merchant(PublicSite site, Browser browser, Winery winery) {
        this.winery = winery;
        this.hanna = Desk.signIn(site, browser, "hanna@merchant", FirstDayWalk.PASSWORD);
    }

    void receivesWithOneDamagedAndThreeMissing() {
        hanna.click("todo").shown("day-arrived");
        hanna.fill("codes", codes(0, MISSING_FROM))
                .fill("damaged", winery.code(DAMAGED))
                .fill("missing", codes(MISSING_FROM, DAMAGED))
                .fill("goods-region", "DE-HH")
                .click("receive");
        hanna.shown("day-received");
    }

    void sellsFive() {
        hanna.open("goods")
                .fill("codes", codes(0, 5))
                .fill("goods-region", "DE-HH")
                .fill("city", "Hamburg")
                .click("sell")
                .isTold("5 items are recorded as sold")
                .untilFinal("submission");
    }

    void sendsTheBrokenOneBack() {
        hanna.follow("wants 1 piece back")
                .click("report-SEND_BACK")
                .isTold("1 piece is on the way back to Helan Estate");
    }

    void cannotSellWhatIsRecalled() {
        hanna.open("home").shown("day-recalled");
        assertThat(hanna.page().getByTestId("todo").first()).containsText("The cork may leak");
        hanna.open("goods")
                .fill("codes", winery.code(10))
                .fill("goods-region", "DE-HH")
                .click("sell")
                .isRefused("The cork may leak")
                .shown("day-not-sold");
        assertThat(hanna.page().getByTestId("recalled-stock").first()).isVisible();
    }

    private String codes(int from, int to) {
        return IntStream.range(from, to).mapToObj(winery::code).collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        hanna.close();
    }
}
