package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A pallet goes to the distributor, who imports its sales from a file. Then its lot is recalled, and the distributor answers. */
final class LotWalk {
    private static final String LOT = "L-224";
    private static final int ITEMS = 36;
    private static final int ROWS = 20;

    private final BrandOffice office;
    private final FreshBrand site;

    LotWalk(BrandOffice office) {
        this.office = office;
        site = office.site;
    }

    void walk() {
        BrandOffice.Goods goods = office.goods(office.order(ITEMS));
        receive(goods, packAndShip(goods.batch()));
        importSales(goods);
        recall();
        answerTheRecall();
        assertThat(office.check(goods.link(ROWS) + "?lang=zh-CN"))
                .contains("可能含有玻璃碎片")
                .doesNotContain("Glass splinters");
        assertThat(office.check(goods.link(ROWS + 1) + "?lang=en")).contains("Glass splinters");
        expire();
    }

    private void expire() {
        Desk brand = office.brandAt("lots")
                .click("add")
                .choose("product", office.productId(1))
                .fill("lot", LOT)
                .fill("expires", "2020-01-31")
                .click("save-lot")
                .isTold("The days of the lot are saved");
        assertThat(row(brand, LOT)).containsText("Expired");
    }

    /** Returns the pallet. */
    private String packAndShip(String batch) {
        Desk brand = office.brandAt("units")
                .choose("cases-batch", batch)
                .fill("cases-last", String.valueOf(ITEMS))
                .fill("cases-lot", LOT)
                .fill("cases-each", "6");
        assertThat(brand.page().getByTestId("cases-batch")).containsText("not released: 1–36");
        brand.click("cases-go")
                .isTold("36 items are being packed into 6 cases on pallet")
                .untilFinal("submission");
        Locator row = row(brand, "6 cases");
        String pallet = row.getByTestId("unit-label").innerText();
        assertThat(brand.page().getByTestId("record-goods").first())
                .hasText("Brut Réserve · " + batch + " · 36 items · Case or pallet " + pallet);
        brand.click(row.getByTestId("row"))
                .chooseLabel("rows-to", site.partnerName())
                .click("rows-ship")
                .isTold("36 items are recorded as shipped");
        office.program.settle();
        return pallet;
    }

    private void receive(BrandOffice.Goods goods, String pallet) {
        Desk shop = office.partnerAt("incoming");
        Page page = shop.page();
        assertThat(row(shop, pallet).getByTestId("goods-lot")).containsText(LOT);
        shop.click(row(shop, pallet).getByTestId("row"))
                .fill("rows-goods-region", "")
                .click("rows-receive")
                .isRefused("A region is needed")
                .isRefused("Germany");
        assertThat(page.getByTestId("rows-goods-region")).hasAttribute("aria-invalid", "true");
        shop.fill("rows-goods-region", "DE-HH").click("rows-receive").isTold("36 items are recorded as received");
        office.partnerAt("goods").untilFinal("submission");
        assertThat(page.getByTestId("goods-region")).hasValue("DE-HH · Hamburg, Germany");
        shop.fill("any-code", goods.link(7)).page().keyboard().press("Enter");
        assertThat(page.getByTestId("item-number")).hasText(goods.batch() + " 8");
        assertThat(page.getByTestId("item-state")).hasText("in stock");
        assertThat(page.getByTestId("item-lot")).hasText(LOT);
    }

    /** The first code has a wrong character, and the last sale lies outside the distributor's regions. */
    private void importSales(BrandOffice.Goods goods) {
        String file = IntStream.range(0, ROWS)
                .mapToObj(i -> (i == 0 ? mistyped(goods.code(i)) : goods.code(i)) + ",DE-BY\n")
                .collect(Collectors.joining("", "code,region\n", goods.code(ROWS) + ",US-NY\n"));
        Desk shop = office.partnerAt("import")
                .upload("file", Workbook.of("sales.xlsx", file))
                .click("import-check")
                .follow("is not recorded yet");
        Page page = shop.page();
        assertThat(page.getByTestId("bad-row")).hasCount(2);
        shop.click("mend").click("leave-out").click("import-commit").shown("tasks-import-done");
        assertThat(page.getByTestId("import-receipt")).containsText("20 items recorded");
        assertThat(page.getByTestId("import-left-out")).containsText("1 row was left out: 22.");
        assertThat(page.request()
                        .get(site.url() + page.getByTestId("bad-rows").getAttribute("href"))
                        .text())
                .hasLineCount(2)
                .contains("US-NY");
        new OrganisationClient(site, site.apiKey("distributor")).settle();
        assertThat(office.partnerAt("numbers").page().locator("tr:has-text('Bavaria') td.sold"))
                .containsText("20", BrandOffice.SOON);
    }

    private static String mistyped(String code) {
        return code.substring(0, 9) + (code.charAt(9) == 'A' ? 'B' : 'A') + code.substring(10);
    }

    private void recall() {
        Desk brand = office.brandAt("recalls")
                .fill("recall-lot", LOT)
                .click("simulate")
                .fill("reason", "Glass splinters")
                .fill("remedy", "Bring it back")
                .fill("reason-zh-CN", "可能含有玻璃碎片")
                .fill("remedy-zh-CN", "请退回商店")
                .fill("confirmation", "WRONG")
                .click("recall")
                .isRefused("Nothing was asked for. Type " + LOT + " to confirm.")
                .shown("console-recall");
        assertThat(brand.page().getByTestId("reach").innerText())
                .containsPattern("Items in all\\s+36")
                .containsPattern("Sold\\s+20\\s")
                .containsPattern("Bavaria, Germany\\s+20\\s")
                .containsPattern(site.partnerName() + "\\s+16\\b");
        brand.fill("confirmation", LOT).click("recall").isTold("can now approve");
        assertThat(brand.page().getByTestId("recall-waiting")).containsText("Recall " + LOT + " · Brut Réserve");
        assertThat(office.brandAt("tasks").page().locator("main")).containsText("Glass splinters / 可能含有玻璃碎片");
        assertThat(brand.page().getByTestId("approve")).hasCount(0);
        office.approve();
        assertThat(office.brandAt("home").page().locator(".news"))
                .containsText("Approved: Recall " + LOT, BrandOffice.SOON);
    }

    private void answerTheRecall() {
        Desk brand = office.brandAt("recalls");
        Locator progress =
                brand.click(row(brand, LOT).getByTestId("to-progress")).page().getByTestId("recall-progress");
        brand.page().mouse().move(0, 0);
        assertThat(progress).containsText(LOT + " · Brut Réserve: 0 of 36");
        Desk shop = office.partnerAt("home");
        shop.click(
                        shop.page()
                                .getByText(
                                        "Recalled: 16 items of Brut Réserve in your hands. Glass splinters. What to do: Bring it back"))
                .click("answer-HELD")
                .isTold("The brand sees your answer.");
        assertThat(progress).containsText("16 of 36", BrandOffice.SOON);
    }

    private static Locator row(Desk desk, String words) {
        return desk.page().locator("tr").filter(new Locator.FilterOptions().setHasText(words));
    }
}
