package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Team;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.SelectOption;
import java.util.List;

/** A brand authorises a partner, which sells by one scan in its shop. Then the partnership ends, and the stock comes back. */
final class TradeWalk {

    private final BrandOffice office;
    private final FreshBrand site;

    TradeWalk(BrandOffice office) {
        this.office = office;
        site = office.site;
    }

    void walk() {
        Team partner = office.secondPartner();
        authoriseAndRevoke(partner.name());
        Makers.authorise(
                office.program,
                site.brand().party(partner),
                office.productId(1),
                "[\"receive\",\"ship\",\"sell\",\"return\"]");
        Desk brand = office.brandAt("sites");
        DeskSteps.tabTo(brand.page(), "opens-import").press("Enter");
        DeskSteps.uploadByKeyboard(brand.page(), "shops.csv", "门店,省份,经销商\n春熙路店,DE-HH," + site.partnerName());
        DeskSteps.tabTo(brand.page(), "take-file").press("Enter");
        brand.click("import-commit");
        assertThat(brand.page().getByTestId("import-receipt")).containsText("Sites added or changed: 1");
        brand.click("import-back");
        assertThat(brand.page().getByTestId("tab-assemble")).hasCount(0);
        String item = office.heldBy(partner, 3).link(0);
        try (Desk shop = Desk.signIn(site, partner.user("distributor"), Team.PASSWORD)) {
            openAShop(shop);
            sellAtTheTill(shop, partner, item);
            resellAnothersReturn(shop, partner);
        }
        assertThat(office.check(item)).contains("Harbour &lt;b&gt;shop&lt;/b&gt;");
        endThePartnership(partner.name());
    }

    private void authoriseAndRevoke(String name) {
        Desk brand = office.brandAt("partners").chooseLabel("viewer", site.partnerName());
        Page page = brand.page();
        page.locator("#v\\:others").getByLabel(name).check();
        brand.click("show-partners").isTold("Saved.");
        assertThat(page.getByTestId("sight").first()).hasText(site.partnerName() + " → " + name);
        brand.chooseLabel("partner", name)
                .fill("allow-days", "30")
                .tick("sell")
                .tick("Germany")
                .click("authorise")
                .isTold("being recorded");
        office.program.settle();
        page.reload();
        brand.click(page.getByLabel("Revoke this authorisation: " + name));
        String authorisation = page.getByTestId("chosen").inputValue();
        page.getByTestId("chosen").evaluate("select => select.selectedOptions[0].value = 'ended-meanwhile'");
        brand.fill("typed", name).click("revoke").isRefused("This choice is no longer available");
        page.getByTestId("chosen").selectOption(authorisation);
        brand.fill("typed", "somebody else").click("revoke").isRefused("Nothing was revoked");
        brand.fill("typed", name).click("revoke").isTold("The revocation is being recorded");
    }

    private void openAShop(Desk shop) {
        office.go(shop, "sites")
                .click("add")
                .fill("name", "Harbour <b>shop</b>")
                .fill("region", "Hamburg")
                .click("save-site")
                .isTold("The site is saved")
                .click("to-staff");
        shop.page().getByTestId("account").selectOption(new SelectOption().setIndex(1));
        shop.click("assign").isTold("now works at this site");
    }

    private void sellAtTheTill(Desk shop, Team partner, String item) {
        Page page = office.go(shop, "sell").page();
        assertThat(page.getByTestId("code")).isFocused();
        page.keyboard().insertText(item);
        page.keyboard().press("Enter");
        shop.isTold("1 item is recorded as sold");
        new OrganisationClient(site, partner.apiKey("distributor")).settle();
        shop.fill("sold", item).click("hand-over");
        assertThat(page.getByTestId("receipt-code")).isVisible();
        shop.shown("console-till-receipt");
    }

    private void resellAnothersReturn(Desk shop, Team partner) {
        BrandOffice.Goods goods = office.goods(office.stock(1));
        String scan = "{\"codes\":[\"" + goods.code(0) + "\"],\"region\":\"DE-HH\"}";
        office.program.post("/api/v1/sales", scan);
        office.program.settle();
        OrganisationClient till = new OrganisationClient(site, partner.apiKey("distributor"));
        for (String step : List.of("returns", "sales")) {
            till.post("/api/v1/" + step, scan);
            till.settle();
        }
        shop.fill("sold", goods.link(0)).click("hand-over").isRefused("Enter its hidden code");
        shop.fill("inner", goods.rows().getFirst()[4]).click("hand-over");
        assertThat(shop.page().getByTestId("receipt-code")).isVisible();
    }

    private void endThePartnership(String name) {
        Desk brand = office.brandAt("partners");
        brand.click(brand.page().getByLabel("End the partnership: " + name));
        assertThat(brand.page().getByTestId("stock-left")).containsText("still there");
        brand.shown("console-tiers-end").fill("typed", name).click("end").isTold("to be received");
    }
}
