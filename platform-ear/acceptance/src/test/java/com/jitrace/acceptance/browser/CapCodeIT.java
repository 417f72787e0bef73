package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.PositionComparisonIT.says;
import static com.jitrace.acceptance.browser.PositionComparisonIT.weChat;
import static com.jitrace.acceptance.browser.PositionComparisonIT.weigh;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Screenshots;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Drinkers scan the caps of the Shantou dealer's bottles in a browser that calls itself WeChat, and the brand's staff look the caps up. */
@Tag("deep-app")
class CapCodeIT {

    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    private static ShantouBottles bottles;

    @BeforeAll
    static void letCapsMeanOpened() throws IOException {
        bottles = ShantouBottles.ship(site);
        OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        String product = Makers.row(brand.get("/api/v1/products"), "gtin", "0" + site.gtin(1))
                .get("id")
                .getAsString();
        String campaign = brand.post(
                        "/api/v1/campaigns",
                        "{\"title\":\"开盖有礼\",\"terms\":\"每瓶限领一张\",\"until\":\"%s\"}"
                                .formatted(LocalDate.now(ZoneOffset.UTC).plusDays(9)))
                .getAsJsonArray("ids")
                .get(0)
                .getAsString();
        Assertions.assertThat(site.send(HttpRequest.newBuilder(
                                        URI.create(site.url() + "/api/v1/campaigns/" + campaign + "/vouchers"))
                                .header("Authorization", "Bearer " + site.apiKey("brand-admin"))
                                .header("Content-Type", "text/csv")
                                .POST(HttpRequest.BodyPublishers.ofString(
                                        "voucher\nCAP-1\nCAP-2\nCAP-3\nCAP-4\nCAP-5")))
                        .statusCode())
                .isEqualTo(200);
        try (Desk desk = Desk.signIn(site, "brand-admin")) {
            desk.page().navigate(site.url() + "/console/product.xhtml?lang=zh-CN&id=" + product);
            desk.click("opens-seal").shown("cap-1-setting").click("seal-on");
            says(desk.page(), "seal-setting", "已开启");
        }
    }

    private static Page scanCap(BrowserContext context, SealedLabel bottle) {
        Page page = context.newPage();
        page.navigate(site.url() + "/h/" + bottle.code() + bottle.hidden());
        return page;
    }

    @Test
    void theCityIsShownAndThenRecordedWithTheVoucherAndOnlyTheScanHasTheHiddenCode() throws IOException {
        SealedLabel bottle = bottles.next();
        long inExport = Search.in(site.started().home(), bottle.hidden()).found(bottle.hidden());
        List<String> addresses = new ArrayList<>();
        try (BrowserContext context = site.newContext(
                site.browser(),
                weChat().setGeolocation(PositionComparisonIT.SHANTOU).setPermissions(List.of("geolocation")))) {
            context.onRequest(request -> addresses.add(request.url() + " " + request.headerValue("referer")));
            Page page = scanCap(context, bottle);
            assertThat(page).hasURL(site.url() + "/c/" + bottle.code());
            assertThat(page.getByTestId("use-hidden")).isInViewport();
            assertThat(page.getByTestId("opened-city")).isHidden();
            weigh(page);
            Screenshots.ofWindow(page, "cap-2-scanned");
            page.getByTestId("use-hidden").tap();
            says(page, "opened-place", "广东省汕头市");

            page.getByTestId("use-hidden").tap();
            says(page, "opened", "在汕头市开封");
            says(page, "voucher", "CAP-");
            Assertions.assertThat(Accessibility.violations(page)).isEmpty();
            Screenshots.ofWindow(page, "cap-3-voucher");

            new OrganisationClient(site, site.apiKey("brand-admin")).settle();
            page.navigate(bottle.link());
            says(page, "headline", "在汕头市开封");
            assertThat(page.getByTestId("verdict")).hasAttribute("data-colour", "blue");
            weigh(page);
            Screenshots.ofWindow(page, "cap-4-opened");
            page.getByTestId("check-open").tap();
            Assertions.assertThat(page.locator("#check-result[data-result]").getAttribute("data-result"))
                    .isEqualTo("ok");
        }
        Assertions.assertThat(addresses)
                .filteredOn(address -> address.contains(bottle.hidden()))
                .hasSize(1);
        staffFindTheBottleAndWithdrawTheRecord(bottle);
        Search files = Search.in(site.started().home(), "CAP-1", bottle.hidden());
        Assertions.assertThat(files.found("CAP-1"))
                .as("the search finds what is there")
                .isPositive();
        Assertions.assertThat(files.found(bottle.hidden()))
                .as("in databases, chain and logs, beside the export that this test has its codes from")
                .isLessThanOrEqualTo(inExport);
    }

    private static void staffFindTheBottleAndWithdrawTheRecord(SealedLabel bottle) {
        try (Desk desk = Desk.signIn(site, "brand-admin")) {
            desk.page().navigate(site.url() + "/console/search.xhtml?lang=zh-CN&q=" + bottle.hidden());
            desk.shown("cap-5-search").click("find-hidden").click("job-item");
            says(desk.page(), "item-opened", "在汕头市开封");
            desk.shown("cap-6-item")
                    .click("opens-unopened")
                    .click("withdraw-opened")
                    .isTold("不再视为已开封");
            assertThat(desk.page().getByTestId("item-opened")).hasCount(0);

            desk.page().navigate(site.url() + "/console/designs.xhtml");
            desk.fill("name", "瓶盖")
                    .choose("stock", "ROLL")
                    .fill("width", "18")
                    .fill("height", "20")
                    .choose("symbol", "QR_HIDDEN")
                    .click("save");
            assertThat(desk.page().getByTestId("preview-warning").first()).containsText("一一配对");
            desk.shown("cap-7-design");
        }
    }

    @Test
    void withoutAScriptTheCityIsTypedAndACodeAloneGetsAdvice() {
        SealedLabel bottle = bottles.next();
        try (BrowserContext context = site.newContext(site.browser(), weChat().setJavaScriptEnabled(false))) {
            Page page = context.newPage();
            page.navigate(site.url() + "/verify?code=" + bottle.hidden());
            says(page, "remark", "这是隐藏码");
            Assertions.assertThat(page.url()).doesNotContain(bottle.hidden());

            page = scanCap(context, bottle);
            page.getByTestId("opened-city").fill("深圳");
            Screenshots.ofWindow(page, "cap-8-no-script");
            page.getByTestId("use-hidden").tap();
            says(page, "opened", "在深圳市开封");
            says(page, "voucher", "CAP-");
        }
    }

    @Test
    void aRefusedOrSilentPositionStillGivesTheVoucher() {
        try (BrowserContext context = site.newContext(site.browser(), weChat().setPermissions(List.of()))) {
            Page page = scanCap(context, bottles.next());
            page.getByTestId("use-hidden").tap();
            says(page, "voucher", "CAP-");

            context.addInitScript(PositionComparisonIT.SILENT);
            page = scanCap(context, bottles.next());
            page.getByTestId("use-hidden").tap();
            page.getByTestId("opened-city").fill("汕头");
            page.getByTestId("use-hidden").tap();
            says(page, "opened", "在汕头市开封");
        }
    }
}
