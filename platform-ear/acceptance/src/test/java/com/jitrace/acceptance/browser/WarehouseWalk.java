package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.tabTo;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.Geolocation;
import java.util.List;
import java.util.regex.Pattern;

/** A brand's people pack and ship: by the form, from a list that follows changes, and by keyboard alone. */
final class WarehouseWalk {
    private static final double PLACES_READ_MILLIS_MAX = 30_000;

    private final BrandOffice office;
    private final FreshBrand site;

    WarehouseWalk(BrandOffice office) {
        this.office = office;
        site = office.site;
    }

    void packAndShip() {
        String batch = office.order(24);
        Desk brand = office.brandAt("goods");
        findThePlace(brand);
        brand.fillGoods(batch, 13, 24, "DE-HH").click("release").isTold("12 items are being released");
        brand.fillGoods(batch, 1, 12, "DE-HH")
                .click("pack")
                .isRefused(batch + " no. 1 to 12 are not released yet. Release them first.");
        String first = packedInto(brand.click("release-and-pack").isTold("12 items are being packed"));
        brand.fillGoods(batch, 13, 24, "DE-HH").click("make-sscc");
        assertThat(brand.page().getByTestId("sscc")).hasValue(Pattern.compile("0[0-9]{17}"));
        String second = packedInto(brand.click("pack").isTold("12 items are being packed"));
        assertThat(second).matches("0[0-9]{17}");
        brand.fill("codes", first + "\n(00) " + second).click("pack").isTold("24 items are being packed");
        office.program.settle();
        brand.chooseLabel("to", site.partnerName())
                .fillGoods(batch, 1, 5, "DE-HH")
                .click("ship")
                .isRefused(first + " holds more than the items you named.")
                .shown("console-ship-offer");
        brand.click("ship-whole").isTold("12 items are recorded as shipped").untilFinal("submission");
    }

    private static void findThePlace(Desk brand) {
        Page page = brand.page();
        page.context().grantPermissions(List.of("geolocation"));
        page.context().setGeolocation(new Geolocation(53.551, 9.993));
        brand.fill("goods-region", "").page().getByTestId("goods-region").pressSequentially("bavar");
        // the first question also loads the list of places
        assertThat(page.locator(".ui-autocomplete-item[data-item-value='DE-BY · Bavaria, Germany']"))
                .hasCount(1, new LocatorAssertions.HasCountOptions().setTimeout(PLACES_READ_MILLIS_MAX));
        brand.fill("city", "").click("here");
        assertThat(page.getByTestId("goods-region")).hasValue("DE-HH · Hamburg, Germany");
        assertThat(page.getByTestId("city")).hasValue("Hamburg");
    }

    private static String packedInto(Desk brand) {
        String told = brand.page().getByTestId("notice").innerText();
        return told.replaceFirst("(?s).* into ([0-9a-f]+);.*", "$1").trim();
    }

    void followChanges() {
        String batch = office.stock(20);
        Desk desk = office.brandAt("home").click("to-ship");
        Page page = desk.page();
        assertThat(page.getByTestId("how-to-ship")).containsText("Tick the rows");
        assertThat(page.locator("#stock")).containsText("Recalled items are among them");
        Locator items = office.brandAt("goods?q=" + batch).page().getByTestId("goods-items");
        assertThat(items).hasCount(1);
        office.ship(batch, 0, 0, site.partner());
        items.nth(1).waitFor();

        page.getByTestId("row").hover();
        BoundingBox aimed = page.getByTestId("row").boundingBox();
        office.ship(batch, 1, 1, site.partner());
        page.getByTestId("newer").waitFor();
        assertThat(page.getByTestId("row").boundingBox().y)
                .as("the row below the pointer")
                .isEqualTo(aimed.y);
        assertThat(items.allInnerTexts()).containsExactlyInAnyOrder("1", "19");
        desk.click("row")
                .chooseLabel("rows-to", site.partnerName())
                .click("rows-ship")
                .isRefused("These goods changed");
        desk.click("all-rows").choose("rows-to", "").click("rows-ship").isRefused("Choose whom you ship to.");
        assertThat(page.getByTestId("rows-to")).hasAttribute("aria-invalid", "true");
        desk.chooseLabel("rows-to", site.partnerName()).click("rows-ship").isTold("18 items are recorded as shipped");
    }

    void workByKeyboard() {
        String batch = office.stock(20);
        office.program.post("/api/v1/batches/" + batch + "/exports", "{\"format\":\"pdf\"}");
        try (Desk desk = Desk.stranger(site, "/console/")) {
            Page page = desk.page();
            tabTo(page, "name").type(site.user("brand-admin-2"));
            tabTo(page, "password").type(site.password("brand-admin-2") + "\n");
            tabTo(page, "nav-tasks").press("Enter");
            assertThat(page.getByTestId("approval-what").first())
                    .containsText("Export 20 of 20 codes of batch " + batch);
            assertThat(page.getByTestId("alert-count")).hasText(Pattern.compile("^[1-9][0-9]*$"));
            tabTo(page, "approve").press("Enter");
            desk.isTold("Approved.");
            page.keyboard().type("/" + batch + " 3\n");
            assertThat(page.getByTestId("item-number")).hasText(batch + " 3");
            tabTo(page, "nav-goods").press("Enter");
            page.waitForURL("**/goods.xhtml");
            tabTo(page, "filter-q").type(batch);
            assertThat(page.getByTestId("row")).hasCount(1);
            tabTo(page, "row").type(" \n");
            tabTo(page, "rows-to").type("Nord");
            PageReadiness.await(page);
            page.keyboard().press("Enter");
            tabTo(page, "rows-ship").press("Enter");
            desk.isTold("20 items are recorded as shipped");
            office.program.settle();
            desk.openOrder(batch).click("export-link");
            assertThat(page.getByTestId("from-zero")).containsText("counts from 0");
            assertThat(page.request()
                            .get(site.url()
                                    + page.getByTestId("export-download").getAttribute("href"))
                            .text())
                    .startsWith("%PDF-")
                    .endsWith("%%EOF\n");
        }
    }
}
