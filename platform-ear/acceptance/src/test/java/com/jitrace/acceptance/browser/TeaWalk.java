package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.Site;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.time.Duration;
import java.util.regex.Pattern;

/** A brand's administrator tries the pack of docs/customise/first-pack.md. */
public final class TeaWalk implements AutoCloseable {
    private static final Duration SHOWN_WITHIN = Duration.ofMinutes(2);
    private static final String TASTING = "/console/steps.xhtml?step=tea.taste";

    private final Site site;
    private final Desk desk;
    private final Page page;

    public TeaWalk(Site site, Browser browser, String user, String password) {
        this.site = site;
        desk = Desk.signIn(site, browser, user, password);
        page = desk.page();
    }

    public void switchesThePackOn() {
        desk.open("packs").click("on-tea");
        assertThat(page.getByTestId("off-tea")).isAttached();
    }

    public void describesATea(String gtin, String name) {
        desk.open("products")
                .click("new-product")
                .fill("product-gtin", gtin)
                .fill("product-name", name)
                .fill("attribute-tea.garden", "Wuyi")
                .click("save-product")
                .isTold("being recorded");
    }

    public void waitsUntilTheProductIsFinal(String id) {
        Locator version = page.locator("main .tag[data-state=final]").first();
        DeadlinePoller.await(SHOWN_WITHIN, () -> {
            page.navigate(site.url() + "/console/product.xhtml?id=" + id);
            return version.count() > 0;
        });
        assertThat(version).isAttached();
    }

    public void sellsOnlyAfterATasting(String item) {
        sell(item).isRefused("Record a tasting before you sell this tea.");
        page.navigate(site.url() + TASTING);
        desk.fill("codes", item).fill("attribute-tea.score", "92").click("record-step");
        assertThat(page.getByTestId("notice")).isVisible();

        DeadlinePoller.await(SHOWN_WITHIN, () -> {
            page.navigate(item + "?lang=en");
            return page.getByTestId("pack-reason").count() > 0;
        });
        assertThat(page.getByTestId("pack-reason")).containsText("This tea scored 92 points at its tasting.");
        assertThat(page.getByTestId("pack-section")).containsText(Pattern.compile("About this tea\\s*Garden\\s*Wuyi"));
        page.navigate(item + "?lang=zh-CN");
        assertThat(page.getByTestId("pack-reason")).containsText("审评得分为92分");

        sell(item).isTold("1 item is recorded as sold");
    }

    public void findsNoFieldAndNoStep() {
        desk.open("products").click("new-product");
        assertThat(page.getByTestId("product-name")).isVisible();
        assertThat(page.getByTestId("attribute-tea.garden")).hasCount(0);
        page.navigate(site.url() + TASTING);
        assertThat(page.getByTestId("attribute-tea.score")).hasCount(0);
    }

    public void sellsWithoutATasting(String item) {
        sell(item).isTold("1 item is recorded as sold").untilFinal("submission");
        page.navigate(item + "?lang=en");
        assertThat(page.locator(".verdict")).isVisible();
        assertThat(page.getByTestId("pack-reason")).hasCount(0);
        assertThat(page.getByTestId("pack-section")).containsText("Wuyi");
        assertThat(page.getByTestId("pack-section")).not().containsText("About this tea");
    }

    public void readsThePageOfTheSdk() {
        page.navigate(site.url() + "/sdk/");
        desk.inBoth("sdk");
    }

    private Desk sell(String item) {
        page.navigate(site.url() + "/console/goods.xhtml");
        return desk.fill("codes", item).fill("goods-region", "DE-HH").click("sell");
    }

    @Override
    public void close() {
        desk.close();
    }
}
