package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.launcher.plugins.PluginJarStatus.Accepted;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.pack.battery.BatteryPack;
import com.jitrace.pack.food.FoodPack;
import com.jitrace.pack.luxury.LuxuryPack;
import com.jitrace.pack.parts.PartsPack;
import com.jitrace.pack.pharma.PharmaPack;
import com.jitrace.pack.wine.WinePack;
import com.jitrace.spi.Example;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.Values;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One brand switches the six shipped packs on and records a step of each; a consumer reads what came of it. */
record IndustriesWalk(FreshBrand site, OrganisationClient house) {

    private static final Duration SHOWN_WITHIN = Duration.ofSeconds(60);
    private static final int FIRST_PRODUCT = 10;

    /** @param reason words beside the verdict after the step */
    private record Industry(IndustryPack pack, String step, Consumer<Desk> form, String reason, String chineseSection) {
        Example example() {
            return pack.examples().getFirst();
        }

        String gtin(FreshBrand site) {
            return site.gtin(FIRST_PRODUCT + INDUSTRIES.indexOf(this));
        }

        Map<String, String> named(Values values) {
            return values.byId().entrySet().stream()
                    .collect(Collectors.toMap(value -> pack.id() + "." + value.getKey(), Map.Entry::getValue));
        }
    }

    private static final List<Industry> INDUSTRIES = List.of(
            new Industry(new BatteryPack(), "collect", desk -> {}, "waste", "电池"),
            new Industry(
                    new PharmaPack(),
                    "log",
                    desk -> desk.fill("attribute-pharma.highest", "14"),
                    "Ask a pharmacist",
                    "药品信息"),
            new Industry(new WinePack(), "open", desk -> {}, "may have been refilled", "酿造与贮存"),
            new Industry(
                    new PartsPack(),
                    "test",
                    desk -> desk.choose("attribute-parts.result", "fail"),
                    "failed its last test",
                    "零件信息"),
            new Industry(
                    new LuxuryPack(),
                    "repair",
                    desk -> desk.choose("attribute-luxury.work", "repair").choose("attribute-luxury.parts", "other"),
                    "Parts of other makers",
                    "商品信息"),
            new Industry(
                    new FoodPack(),
                    "measure",
                    desk -> desk.fill("attribute-food.temperature", "-6").fill("attribute-food.minutes-outside", "240"),
                    "240 min",
                    "食品信息"));

    IndustriesWalk(FreshBrand site) {
        this(site, new OrganisationClient(site, site.apiKey("brand-admin")));
    }

    void eachPackTakesAStepAndTellsTheConsumer() {
        assertThat(site.started().packs().accepted())
                .extracting(Accepted::id)
                .containsExactly("battery", "connectors", "food", "luxury", "parts", "pharma", "wine");
        try (Desk brand = Desk.signIn(site, "brand-admin")) {
            Page page = brand.page();
            brand.open("packs");
            for (Industry industry : INDUSTRIES) {
                brand.click("on-" + industry.pack().id());
                assertThat(page.getByTestId("off-" + industry.pack().id())).isVisible();
            }

            Map<Industry, String> items = released();
            items.forEach((industry, item) -> recordStep(brand, industry, item));
            brand.shown("console-steps");
            house.settle();
            items.forEach((industry, item) -> read(brand, industry, item));
            assertThat(page.locator("svg.curve")).isVisible();

            page.navigate(site.url() + "/console/goods.xhtml?lang=en");
            brand.fill("codes", List.copyOf(items.values()).getLast())
                    .fill("goods-region", "DE-HH")
                    .click("sell")
                    .isRefused("need a food safety inspection");
            measuresInTheApp(List.copyOf(items.values()).getLast());
            addsAFieldToALot(brand);
            readsAboutTheBottle(page, List.copyOf(items.values()).get(2));

            brand.open("packs").click("to-findings").shown("console-findings");
            assertThat(page.locator("main")).containsText("240");
            brand.open("packs").click("report-luxury.service").click("order-report");
            page.waitForURL("**/jobs.xhtml*");
            house.settle();
            page.reload();
            assertThat(brand.download("job-result")).contains("AW-38", "Parts of other makers");

            page.navigate(site.url() + "/label/0" + INDUSTRIES.get(2).gtin(site) + "?lang=de");
            assertThat(page.getByTestId("pack-section").first()).containsText("Trauben");
            brand.shown("wine-label");
        } finally {
            INDUSTRIES.forEach(industry -> post("packs/" + industry.pack().id(), Map.of("enabled", false)));
        }
    }

    private void measuresInTheApp(String item) {
        try (Phone clerk = new Phone(site, site.browser(), "en")) {
            clerk.open("/console/")
                    .type("name", site.user("brand-user"))
                    .type("password", site.password("brand-user"))
                    .tap("sign-in");
            assertThat(clerk.page().getByTestId("who")).isAttached();
            clerk.open("/m/#work")
                    .type("city", "Hamburg")
                    .tap("place.find")
                    .sees("field.place")
                    .tap("next", "work.food.measure")
                    .type("code", item)
                    .tap("work.add");
            assertThat(clerk.page().locator("[data-state=scanned]")).isVisible();
            clerk.type("attribute-food.temperature", "12").look("pack-step").tap("work.record");
            // the minutes since the first measurement count too
            assertThat(clerk.page().locator("[data-state=recorded] p"))
                    .containsText(
                            Pattern.compile("24\\d min"),
                            new LocatorAssertions.ContainsTextOptions().setTimeout((double) SHOWN_WITHIN.toMillis()));
        }
    }

    private static void readsAboutTheBottle(Page page, String item) {
        assertThat(page.request().get(item + "?lang=en").text())
                .contains("About this bottle", "Alcohol", "\u00a0% vol");
        assertThat(page.request().get(item + "?lang=zh-CN").text()).contains("关于这瓶酒", "酒精度", "\u00a0% vol");
    }

    private static void addsAFieldToALot(Desk brand) {
        brand.open("rules")
                .click("add-field")
                .fill("label", "Cold store")
                .choose("owner", "LOT")
                .click("save-field")
                .isTold("The field is saved");
        brand.open("lots")
                .click("to-edit")
                .fill("attribute-x.cold-store", "Hall <7>")
                .shown("console-lot-fields")
                .click("save-lot");
        assertThat(brand.page().locator("main")).containsText("Cold store: Hall <7>");
    }

    private void recordStep(Desk brand, Industry industry, String item) {
        brand.page()
                .navigate(site.url() + "/console/steps.xhtml?step="
                        + industry.pack().id() + "." + industry.step());
        industry.form().accept(brand.fill("codes", item));
        brand.click("record-step");
        assertThat(brand.page().getByTestId("notice")).isVisible();
    }

    private static void read(Desk desk, Industry industry, String item) {
        Page page = desk.page();
        Locator reason =
                page.getByTestId("pack-reason").filter(new Locator.FilterOptions().setHasText(industry.reason()));
        DeadlinePoller.await(
                SHOWN_WITHIN, () -> page.request().get(item + "?lang=en").text().contains(industry.reason()));
        page.navigate(item + "?lang=en");
        assertThat(reason).isVisible();
        desk.shown("item-" + industry.pack().id());
        page.navigate(item + "?lang=zh-CN");
        assertThat(page.getByTestId("pack-section")
                        .getByText(industry.chineseSection())
                        .first())
                .isVisible();
    }

    /** The link of one item of each pack's example. */
    private Map<Industry, String> released() {
        INDUSTRIES.forEach(industry -> post(
                "products",
                Map.of(
                        "gtin",
                        industry.gtin(site),
                        "name",
                        industry.example().name(),
                        "attributes",
                        industry.named(industry.example().product()))));
        house.settle();
        Map<Industry, String> batches = new LinkedHashMap<>();
        for (Industry industry : INDUSTRIES) {
            String product = Makers.row(
                            house.get("/api/v1/products"),
                            "name",
                            industry.example().name())
                    .get("id")
                    .getAsString();
            post(
                    "lots",
                    Map.of(
                            "product",
                            product,
                            "lot",
                            "L1",
                            "expires",
                            "2099-12-31",
                            "attributes",
                            industry.named(industry.example().lot())));
            batches.put(
                    industry,
                    post("batches", Map.of("product", product, "count", 1))
                            .get("batch")
                            .getAsString());
        }
        house.settle();
        Map<Industry, String> links = new LinkedHashMap<>();
        batches.forEach((industry, batch) -> {
            links.put(industry, Makers.codes(site, house, batch).getFirst()[3]);
            post("releases", Map.of("batch", batch, "first", 0, "last", 0, "lot", "L1", "region", "DE-HH"));
        });
        house.settle();
        return links;
    }

    private JsonObject post(String path, Map<String, Object> body) {
        return house.post("/api/v1/" + path, new Gson().toJson(body));
    }
}
