package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.ClientAddresses;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import java.io.IOException;

/** A brand records what it knows of its market. */
record MarketWalk(BrandOffice office) {
    void findStolenGoodsInAShop() throws IOException {
        BrandOffice.Goods goods = office.heldBy(office.site.partner(), 2);
        Desk brand = office.brandAt("marks")
                .choose("mark", "STOLEN")
                .fill("marked-goods", goods.link(0))
                .click("save-mark")
                .isTold("1 item is marked");
        Page page = brand.page();

        page.navigate(office.site.url() + "/m/?lang=en#visit");
        page.getByTestId("city").fill("Toulouse");
        page.getByTestId("place.find").click();
        page.getByTestId("next").click();
        page.getByTestId("code").fill(goods.link(0));
        page.getByTestId("work.add").click();
        assertThat(page.locator("[data-sign=LOST]")).containsText("Shipped to " + office.site.partnerName());
        page.getByTestId("seller").fill("<b>Corner</b> shop");
        brand.shown("app-visit");
        page.getByTestId("visit.save").click();
        page.getByTestId("visit.photo").setInputFiles(new FilePayload("shelf.png", "image/png", ReportWalk.picture()));
        assertThat(page.getByTestId("answer")).containsText("Photos saved: 1");

        office.brandAt("alerts?q=corner");
        assertThat(page.getByTestId("alert"))
                .containsText("1 code was scanned at <b>Corner</b> shop. Places: Toulouse");
        brand.click("tick-alert")
                .fill("close-reason", "With the police")
                .click("close-ticked")
                .isTold("1 alert was closed");
    }

    void followReportsWithoutACode() {
        BrandOffice.Goods goods = office.heldBy(office.site.partner(), 1);
        try (Desk consumer = Desk.stranger(office.site, "/")) {
            Page page = consumer.page();
            // other walks of the class use up the reports that its address may send
            page.context().setExtraHTTPHeaders(ClientAddresses.header(ClientAddresses.next()));
            consumer.fill("code", "https://look-alike.example/c/" + goods.code(0))
                    .click("check")
                    .shown("start-foreign-link");
            assertThat(page.getByTestId("remark")).containsText("This link leads to look-alike.example");
            assertThat(page.getByTestId("remark")).containsText("We have told the brand");
            consumer.fill("code", goods.rows().getFirst()[1])
                    .click("check")
                    .click("report-now")
                    .fill("details", "Scratched off")
                    .click("send");
            assertThat(page.getByTestId("step-3")).containsText("Your report is with the brand");
        }
        Desk brand = office.brandAt("alerts")
                .fill("seller", "market.example/4711")
                .fill("bought-goods-region", "France")
                .fill("bought-codes", goods.code(0))
                .click("open-case")
                .isTold("The case is open");
        assertThat(brand.page().getByTestId("case-sentence"))
                .hasText("1 item was bought from market.example/4711. Places: France.");
    }
}
