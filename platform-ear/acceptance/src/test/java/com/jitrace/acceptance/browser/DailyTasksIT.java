package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.TimeLimit;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.BoundingBox;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The daily tasks at the console, each begun on the person's first page; prints their clicks and seconds. */
class DailyTasksIT {
    private static final String LOT = "L-224";
    private static final int ROWS = 500;
    private static final int TABS_MAX = 120;
    private static final int NEWS_MILLIS_MAX = 3_000;
    private static final LocatorAssertions.ContainsTextOptions SOON =
            new LocatorAssertions.ContainsTextOptions().setTimeout(60_000);

    @RegisterExtension
    static final FreshBrand site = FreshBrand.withItems();

    private static OrganisationClient house;

    @BeforeAll
    static void start() {
        house = new OrganisationClient(site, site.apiKey("brand-admin"))
                .first(OrganisationClient.Kind.PRODUCT, "/api/v1/products", "id")
                .first(OrganisationClient.Kind.PARTY, "/api/v1/partners", "party");
    }

    private static void task(String name, Desk desk, Runnable steps) {
        desk.open("home");
        int clicks = Desk.clicks();
        long begun = System.nanoTime();
        steps.run();
        System.out.printf(
                "tasks: %s: %d clicks, %.1f s%n", name, Desk.clicks() - clicks, (System.nanoTime() - begun) / 1e9);
    }

    private static Locator row(Desk desk, String words) {
        return desk.page()
                .locator("tr")
                .filter(new Locator.FilterOptions().setHasText(words))
                .getByTestId("row");
    }

    @Test
    void aLotGoesFromItsOrderToItsRecallAndItsHolderAnswers() {
        try (Desk brand = Desk.signIn(site, "brand-admin");
                Desk shop = Desk.signIn(site, "distributor")) {
            task(
                    "order 10,000 codes",
                    brand,
                    () -> brand.click("to-order")
                            .choose("product", house.id(OrganisationClient.Kind.PRODUCT))
                            .fill("count", "10000")
                            .click("order")
                            .isTold("10,000 codes"));
            String batch = brand.untilFinal("batch-state")
                    .page()
                    .getByTestId("batch")
                    .first()
                    .innerText();
            List<String[]> codes = Makers.codes(site, house, batch);
            brand.open("units")
                    .choose("cases-batch", batch)
                    .fill("cases-last", "600")
                    .fill("cases-lot", LOT)
                    .fill("cases-each", "6");
            assertThat(brand.page().getByTestId("cases-batch")).containsText("not released: 1–10000");
            brand.shown("tasks-pack");
            long begun = System.nanoTime();
            brand.click("cases-go").isTold("600 items are being packed into 100 cases on pallet");
            System.out.printf("tasks: pack 100 cases: %.1f s%n", (System.nanoTime() - begun) / 1e9);
            String pallet = brand.untilFinal("submission")
                    .page()
                    .getByTestId("unit-label")
                    .first()
                    .innerText();
            assertThat(brand.page().getByTestId("record-goods").first())
                    .hasText(batch + " · 600 items · Case or pallet " + pallet);
            brand.shown("tasks-packed").open("home").click("to-ship").shown("tasks-to-ship");
            assertThat(brand.page().getByTestId("how-to-ship")).containsText("Tick the rows");
            assertThat(brand.page().locator("#stock")).containsText("Recalled items are among them");
            task(
                    "ship a pallet",
                    brand,
                    () -> brand.open("units")
                            .click(row(brand, "100 cases"))
                            .chooseLabel("rows-to", site.partnerName())
                            .click("rows-ship")
                            .isTold("600 items are recorded as shipped"));
            assertThat(shop.page().locator("main")).containsText("600 items", SOON);
            shop.open("incoming")
                    .click(row(shop, pallet))
                    .click("rows-receive")
                    .isRefused("A region is needed")
                    .isRefused("Germany");
            assertThat(shop.page().getByTestId("rows-goods-region")).hasAttribute("aria-invalid", "true");
            shop.shown("tasks-no-region");
            task(
                    "receive",
                    shop,
                    () -> shop.click("todo")
                            .click(row(shop, batch))
                            .fill("rows-goods-region", "DE-HH")
                            .click("rows-receive")
                            .isTold("600 items are recorded as received"));
            assertThat(shop.open("goods").untilFinal("submission").page().getByTestId("goods-region"))
                    .hasValue("DE-HH · Hamburg, Germany");
            task("find an item", shop, () -> {
                shop.fill("any-code", codes.get(7)[3]).page().keyboard().press("Enter");
                assertThat(shop.page().getByTestId("item-number")).hasText(batch + " 8");
                assertThat(shop.page().getByTestId("item-state")).hasText("in stock");
            });
            importSales(shop, codes);
            recall(brand, shop, codes.get(ROWS)[3]);
        }
    }

    /** Five of the codes have a wrong character. */
    private static void importSales(Desk shop, List<String[]> codes) {
        String file = IntStream.range(0, ROWS)
                .mapToObj(i -> {
                    String code = codes.get(i)[2];
                    return (i % 100 > 0
                                    ? code
                                    : code.substring(0, 9) + (code.charAt(9) == 'A' ? 'B' : 'A') + code.substring(10))
                            + ",DE-BY\n";
                })
                .collect(Collectors.joining("", "code,region\n", ""));
        shop.open("goods")
                .click("to-import")
                .upload("file", Workbook.of("sales.xlsx", file))
                .click("import-check")
                .follow("is not recorded yet")
                .shown("tasks-import");
        assertThat(shop.page().getByTestId("bad-row")).hasCount(5);
        task("import 500 rows with 5 faults", shop, () -> {
            shop.open("goods")
                    .click("to-import")
                    .upload("file", "sales.csv", file)
                    .click("import-check")
                    .click("mend")
                    .click("import-commit");
            assertThat(shop.page().getByTestId("import-receipt")).containsText("500 items recorded");
        });
        shop.click(shop.page().getByText("Choose another file"))
                .upload(
                        "file",
                        "more.csv",
                        "code,region\n%s,DE-BY\n%s,US-NY\n".formatted(codes.get(ROWS + 1)[2], codes.get(ROWS + 2)[2]))
                .click("import-check")
                .shown("tasks-import-region")
                .click("leave-out")
                .click("import-commit")
                .shown("tasks-import-done");
        assertThat(shop.page().getByTestId("import-left-out")).containsText("1 row was left out: 3.");
        assertThat(shop.page()
                        .request()
                        .get(site.url() + shop.page().getByTestId("bad-rows").getAttribute("href"))
                        .text())
                .hasLineCount(2)
                .contains("US-NY");
        assertThat(shop.open("numbers").page().locator("tr:has-text('Bavaria') td.sold"))
                .containsText("501", SOON);
        try (Desk brand = Desk.signIn(site, "brand-user")) {
            assertThat(Integer.parseInt(brand.page().getByTestId("total-checks").innerText()))
                    .as("the checks of the sample items")
                    .isGreaterThanOrEqualTo(6);
            assertThat(brand.open("numbers").click("often-checked").page().getByTestId("item-checks"))
                    .containsText("12 times, from 3 regions");
        }
    }

    private static void recall(Desk brand, Desk shop, String link) {
        task(
                "recall a lot, in two languages",
                brand,
                () -> brand.open("goods")
                        .click("to-recall")
                        .fill("recall-lot", LOT)
                        .click("simulate")
                        .fill("reason", "Glass splinters")
                        .fill("remedy", "Bring it back")
                        .fill("reason-zh-CN", "可能含有玻璃碎片")
                        .fill("remedy-zh-CN", "请退回商店")
                        .fill("confirmation", LOT)
                        .click("recall")
                        .isTold("can now approve"));
        assertThat(brand.page().getByTestId("recall-waiting")).containsText("Recall " + LOT);
        brand.inBoth("tasks-recall-waits");
        try (Desk second = Desk.signIn(site, "brand-admin-2")) {
            assertThat(second.page().getByTestId("todo").first()).containsText("Glass splinters / 可能含有玻璃碎片");
            task("approve", second, () -> second.click("todo").click("approve").isTold("Approved."));
        }
        house.settle();
        Locator progress = brand.open("recalls").click("to-progress").page().getByTestId("recall-progress");
        assertThat(progress).containsText(": 0 of 600");
        shop.follow("Glass splinters")
                .shown("tasks-question")
                .click("answer-HELD")
                .isTold("The brand sees your answer.");
        assertThat(progress).containsText("99 of 600", SOON);
        try (Visitor visitor = new Visitor(site, site.browser())) {
            assertThat(visitor.read(link, "zh-CN")).contains("可能含有玻璃碎片").doesNotContain("Glass");
            assertThat(visitor.read(link, "en")).contains("Glass splinters");
        }
    }

    /** A new order of 20 items in stock. */
    private static String stock() {
        return Makers.released(site, house, house.id(OrganisationClient.Kind.PRODUCT), 20)
                .getFirst()[2]
                .substring(0, 5);
    }

    private static void shipOne(String batch, int index) {
        house.post(
                "/api/v1/shipments",
                "{\"batch\":\"%s\",\"first\":%d,\"last\":%d,\"to\":\"%s\"}"
                        .formatted(batch, index, index, house.id(OrganisationClient.Kind.PARTY)));
    }

    @Test
    @Tag("benchmark")
    @Tag("always")
    void anothersChangeAppearsByItselfMovesNothingBelowThePointerAndAStaleRowIsRefused() {
        String batch = stock();
        try (Desk desk = Desk.signIn(site, "brand-user")) {
            Page page = desk.open("goods").fill("filter-q", batch).page();
            Locator items = page.getByTestId("goods-items");
            assertThat(items).hasCount(1);
            long begun = System.nanoTime();
            shipOne(batch, 0);
            items.nth(1).waitFor();
            long millis = (System.nanoTime() - begun) / 1_000_000;
            TimeLimit.check("tasks: another's shipment is on the open page", millis, NEWS_MILLIS_MAX);

            page.getByTestId("row").hover();
            BoundingBox aimed = page.getByTestId("row").boundingBox();
            shipOne(batch, 1);
            page.getByTestId("newer").waitFor();
            assertThat(page.getByTestId("row").boundingBox().y).isEqualTo(aimed.y);
            assertThat(items.allInnerTexts()).containsExactlyInAnyOrder("1", "19");

            desk.click("row")
                    .chooseLabel("rows-to", site.partnerName())
                    .click("rows-ship")
                    .isRefused("These goods changed");
            desk.click("all-rows").choose("rows-to", "").click("rows-ship").isRefused("Choose whom you ship to.");
            assertThat(page.getByTestId("rows-to")).hasAttribute("aria-invalid", "true");
            desk.shown("tasks-fault")
                    .chooseLabel("rows-to", site.partnerName())
                    .click("rows-ship")
                    .isTold("18 items are recorded as shipped");
        }
    }

    @Test
    void aPersonSignsInFindsShipsAndApprovesByKeyboardAlone() {
        String batch = stock();
        house.post("/api/v1/batches/" + batch + "/exports", "{\"format\":\"pdf\"}");
        try (Desk desk = Desk.stranger(site, "/console/")) {
            Page page = desk.page();
            tabTo(page, "name").type(site.user("brand-admin-2"));
            tabTo(page, "password").type(site.password("brand-admin-2") + "\n");
            tabTo(page, "todo").press("Enter");
            tabTo(page, "approve").press("Enter");
            desk.isTold("Approved.");
            page.waitForLoadState();
            page.keyboard().type("/" + batch + " 3\n");
            assertThat(page.getByTestId("item-number")).hasText(batch + " 3");
            tabTo(page, "nav-goods").press("Enter");
            tabTo(page, "filter-q").type(batch);
            assertThat(page.getByTestId("row")).hasCount(1);
            tabTo(page, "row").type(" \n");
            tabTo(page, "rows-to").type("Nord");
            tabTo(page, "rows-ship").press("Enter");
            desk.isTold("20 items are recorded as shipped");
            house.settle();
            desk.openOrder(batch).click("export-link").shown("tasks-files");
            assertThat(page.getByTestId("from-zero")).containsText("counts from 0");
            assertThat(page.request()
                            .get(site.url()
                                    + page.getByTestId("export-download").getAttribute("href"))
                            .text())
                    .startsWith("%PDF-")
                    .endsWith("%%EOF\n");
        }
    }

    @Test
    void aMangledAddressGivesAnEmptyPageAndItsTextStaysText() {
        String mangled = Stream.of(
                        "id", "draft", "batch", "code", "q", "product", "with", "place", "state", "days", "sort",
                        "page", "scanned")
                .map(name -> name + "=" + URLEncoder.encode("酒\"><zz>'?%", StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        try (Desk desk = Desk.signIn(site, "brand-admin")) {
            for (String page :
                    "numbers goods units codes products product partners recalls search item bill parts reports"
                            .split(" ")) {
                APIResponse answer = desk.page().request().get(site.url() + "/console/" + page + ".xhtml?" + mangled);
                assertThat(answer.status()).as(page).isEqualTo(200);
                assertThat(answer.text()).doesNotContain("<zz>");
            }
        }
    }

    private static Keyboard tabTo(Page page, String id) {
        page.getByTestId(id).first().waitFor();
        page.waitForLoadState();
        for (int tabs = 0; !id.equals(page.evaluate("document.activeElement.dataset.testid")); tabs++) {
            assertThat(tabs).as("presses of Tab to " + id).isLessThan(TABS_MAX);
            page.keyboard().press("Tab");
        }
        return page.keyboard();
    }

    @Test
    void aTranslationIsDraftedPreviewedAndPublished() {
        try (Desk desk = Desk.signIn(site, "brand-user");
                Visitor visitor = new Visitor(site, site.browser())) {
            desk.fill("any-code", "brut res")
                    .click("hit")
                    .click("change-product")
                    .fill("name-zh-CN", "珍藏起泡酒")
                    .click("keep-draft")
                    .isTold("The draft is saved.")
                    .click("preview-zh-CN");
            assertThat(desk.page().frameLocator("iframe").locator("body")).containsText("珍藏起泡酒", SOON);
            assertThat(visitor.read(site.item("OPEN"), "zh-CN")).doesNotContain("珍藏起泡酒");
            desk.shown("tasks-draft").click("save-product").isTold("the new version");
            assertThat(desk.page().getByTestId("draft")).hasCount(0);
            assertThat(visitor.read(site.item("OPEN"), "zh-CN")).contains("珍藏起泡酒");
            assertThat(visitor.read(site.item("OPEN"), "en"))
                    .contains("Brut Réserve")
                    .doesNotContain("珍藏起泡酒");
        }
    }
}
