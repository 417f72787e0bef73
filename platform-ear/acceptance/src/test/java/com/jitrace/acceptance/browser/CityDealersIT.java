package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.SharedSite;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Page;
import java.time.Duration;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A newcomer follows the tour to the demo's distillery, and manages its dealers' cities in Chinese. */
@Tag("deep-app")
class CityDealersIT {
    @RegisterExtension
    static final SharedSite site = new SharedSite();

    @Test
    void theTourShowsADiversionBetweenCitiesAndAManagerMovesADealer() {
        Assertions.assertThat(DeadlinePoller.await(Duration.ofMinutes(5), site::hasDistillery))
                .isTrue();
        // without the site's header of a proxy, because the demo is shown to this machine only
        String url = site.url();
        try (Desk desk = Desk.stranger(() -> url, site.browser(), "/demo/tour?lang=zh-CN")) {
            Page page = desk.shown("cities-tour").page();
            String bottle =
                    url + page.getByTestId("baijiu.diverted").locator("a").getAttribute("href");
            page.getByTestId("examples").click();
            page.getByTestId("gifts.brand").locator("button").click();
            page.waitForURL("**/console/flows.xhtml");
            page.navigate(url + "/console/flows.xhtml?lang=zh-CN");
            assertThat(desk.shown("cities-map").page().locator("main")).containsText("汕头示例商贸");
            movesADealer(desk);

            page.navigate(bottle);
            assertThat(desk.shown("cities-bottle").page().locator("main")).containsText("汕头市");
            page.navigate(url + "/console/brand.xhtml");
            page.getByTestId("territory-hidden").check();
            desk.click("save-words");
            assertThat(page.getByTestId("territory-hidden")).isChecked();
            page.navigate(bottle);
            assertThat(page.locator("main")).not().containsText("汕头市");
        }
    }

    private static void movesADealer(Desk desk) {
        Page page = desk.open("partners").page();
        desk.click(page.getByTestId("to-partner").getByText("郑州示例商贸"));
        desk.fill("territory-places", "朝阳区").click("move-territory").shown("cities-unclear");
        assertThat(page.locator("#dialog-territory")).containsText("吉林省长春市朝阳区");

        desk.fill("territory-places", "河南省洛阳市、开封市").click("move-territory");
        assertThat(page.getByTestId("territory")).containsText(new String[] {"河南省开封市、河南省洛阳市", "河南省郑州市"});
        assertThat(page.getByTestId("territory").last()).containsText("已结束");
        desk.shown("cities-moved");
    }
}
