package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.InstalledPackRegistry;
import com.jitrace.app.insight.industry.PackFindingCollectionTask;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.spi.Example;
import com.jitrace.spi.Values;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** One story for each shipped industry, with the pack's own example as the product. */
class IndustryStoriesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Industries");
    private static final TestPartner PARTNER = BRAND.newPartner("Shop");
    private static final ApiClient MAKER = BRAND.admin;
    private static final ApiClient SHOP = PARTNER.distributor;

    @BeforeAll
    static void authorise() {
        PARTNER.authorise(TestPartner.scope("receive", "ship", "sell", "return", "observe"));
    }

    @Test
    void insulinThatArrivedWarmIsDispensedOnlyAfterAnAssessment() {
        Batch insulin = issued("pharma");
        assertThat(MAKER.post("releases", goods(insulin)).faults()).containsExactly("pharma.no-expiry");
        release(insulin);
        PARTNER.expects(goods(insulin, Body.of("pharma.order", "PO-7")));
        assertThat(findings(SHOP.record("receipts", goods(insulin, Body.of("pharma.highest", "14")))))
                .containsExactly("pharma.excursion");
        assertThat(SHOP.post("sales", goods(insulin)).faults()).containsExactly("pharma.quarantined");
        assertThat(findings(insulin.verdict(0))).contains("pharma.verdict.excursion");

        step(SHOP, insulin, "pharma.assess", Body.of("pharma.result", "fit").and("pharma.basis", "S-1"));
        SHOP.record("sales", goods(insulin));
        assertThat(SHOP.post("returns", goods(insulin, Body.of("pharma.handed-over", "yes")))
                        .faults())
                .containsExactly("pharma.patient-had-it");
        SHOP.record("returns", goods(insulin, Body.of("pharma.handed-over", "no")));
        assertThat(report("pharma.transactions"))
                .contains("PO-7", BRAND.organisation.name(), PARTNER.organisation.name());
    }

    @Test
    void salmonWhoseColdChainBrokeGoesBackToTheBrand() {
        Batch salmon = release(issued("food"));
        step(MAKER, salmon, "food.cool", Body.of("food.temperature", "-24"));
        Body box = Body.of("unit", MAKER.record("packings", salmon.all()).getString("unit"))
                .in(TestPartner.REGION);
        PARTNER.expects(box.and("attributes", Body.of("food.document", "BOL 4711")));
        SHOP.record(
                "receipts",
                box.and("attributes", Body.of("food.temperature", "-6.5").and("food.minutes-outside", "240")));

        assertThat(SHOP.post("sales", goods(salmon)).faults()).containsExactly("food.cold-chain-broken");
        assertThat(page(salmon)).contains("240 min", "Cold chain", "Hardangerfjord");
        assertThat(toldToTheBrand()).contains("food.cold-chain-broken");
        PARTNER.delivers(box);
        assertThat(report("food.traceability")).contains("Cooling", "BOL 4711", ",-6.5,");
    }

    @Test
    void aWineNeedsItsElectronicLabelAndIsNotSoldAgainOnceOpened() {
        Batch wine = release(issued("wine"));
        PARTNER.holds(wine.all());
        describe(
                wine,
                Body.of("wine.kind", "white")
                        .and("wine.alcohol", "12")
                        .and("wine.volume", "750")
                        .and("wine.vintage", "2025")
                        .and("wine.ingredients", ""));
        assertThat(SHOP.post("sales", goods(wine)).faults()).containsExactly("wine.no-declaration");
        describe(wine, named("wine", example("wine").product()));
        assertThat(ApiClient.VISITOR
                        .get("/label/" + wine.gtin() + "?lang=de")
                        .expect(200)
                        .text())
                .contains("Zutaten", "Trauben, Saccharose", "SULFITE");

        SHOP.record("sales", goods(wine));
        step(SHOP, wine, "wine.open", Body.EMPTY);
        SHOP.record("returns", goods(wine));
        assertThat(SHOP.post("sales", goods(wine)).faults()).containsExactly("wine.opened");
        assertThat(findings(wine.verdict(0))).containsExactly("wine.verdict.opened");
        assertThat(report("wine.cellar")).contains(",2,1.5,0.18,");
    }

    @Test
    void aCatalogueFileMeetsThePacksChecks() {
        Batch wine = BRAND.issued(BRAND.product("Helan Red"), 1);
        MAKER.post("packs/wine", Body.of("enabled", true)).expect(200);
        String columns = "gtin,name,wine.kind,wine.alcohol,wine.volume,wine.vintage";

        assertThat(MAKER.csv("products", columns, wine.gtin() + ",Helan Red,red,130.0,750,2019")
                        .expect(422)
                        .text())
                .contains("wine.alcohol");
        MAKER.certified(MAKER.csv("products", columns, wine.gtin() + ",Helan Red,red,13.5,750,2019"));
    }

    @Test
    void aSuspectSensorIsBuiltInOnlyAfterItsHoldIsLifted() {
        Batch sensors = release(issued("parts"));
        Batch brake = BRAND.released(BRAND.product("Brake"), 1);
        Body line = Body.of("part", sensors.product()).and("quantity", 1).and("tracing", "PIECE");
        MAKER.post("assemblies/bills/" + brake.product(), Body.of("lines", List.of(line)))
                .expect(201);
        Body bench = Body.of("item", brake.code(0)).and("parts", List.of(sensors.code(0)));

        step(
                MAKER,
                sensors,
                "parts.hold",
                Body.of("parts.concern", "counterfeit").and("parts.evidence", "Marking rubs off"));
        assertThat(MAKER.post("assemblies", bench).faults()).containsExactly("parts.on-hold");
        assertThat(toldToTheBrand()).contains("parts.notice.hold");
        assertThat(report("parts.suspects")).contains("BPS-2040", "Marking rubs off");
        assertThat(page(sensors)).contains("quality hold").doesNotContain("Marking rubs off");

        step(MAKER, sensors, "parts.clear", Body.of("parts.evidence", "X-ray matches"));
        assertThat(findings(MAKER.record("assemblies", bench))).containsExactly("parts.untested");
        MAKER.record("assemblies/removals", bench);
        assertThat(findings(sensors.verdict(0))).containsExactly("parts.verdict.used");
        assertThat(toldToTheBrand()).contains("parts.untested");
    }

    @Test
    void aWatchNeedsAPermitAbroadAndItsRepairIsInItsServiceBook() {
        Batch watches = release(issued("luxury"));
        assertThat(MAKER.post(
                                "shipments",
                                goods(watches, Body.of("luxury.destination", "CH"))
                                        .and("to", PARTNER.party))
                        .faults())
                .containsExactly("luxury.no-export-permit");
        PARTNER.expects(goods(watches, Body.of("luxury.destination", "CH").and("luxury.export-permit", "E-1")));
        SHOP.record("receipts", goods(watches).in("CH-GE"));
        SHOP.record("sales", goods(watches).in("CH-GE"));

        step(
                SHOP,
                watches,
                "luxury.repair",
                Body.of("luxury.work", "repair").and("luxury.parts", "other").and("luxury.job", "Job 9"));
        assertThat(findings(watches.verdict(0))).containsExactly("luxury.other-parts", "luxury.verdict.serviced");
        assertThat(page(watches)).contains("Service book", "Warranty until").doesNotContain("Job 9");
        assertThat(report("luxury.service")).contains("Job 9", PARTNER.organisation.name());
    }

    private static Example example(String pack) {
        return APPLICATION
                .the(InstalledPackRegistry.class)
                .find(pack)
                .orElseThrow()
                .examples()
                .getFirst();
    }

    /** Switches the pack on, and makes its example with a lot and two codes. */
    private static Batch issued(String pack) {
        MAKER.post("packs/" + pack, Body.of("enabled", true)).expect(200);
        Example example = example(pack);
        Batch batch = BRAND.issued(BRAND.product(example.name()), 2);
        describe(batch, named(pack, example.product()));
        MAKER.post(
                        "lots",
                        Body.of("product", batch.product())
                                .and("lot", "L1")
                                .and("expires", "2099-12-31")
                                .and("attributes", named(pack, example.lot())))
                .expect(200);
        return batch;
    }

    private static void describe(Batch batch, Body attributes) {
        MAKER.record(
                "products", Body.of("gtin", batch.gtin()).and("name", "Example").and("attributes", attributes));
    }

    private static Body named(String pack, Values values) {
        Body body = Body.EMPTY;
        for (Map.Entry<String, String> value : values.byId().entrySet()) {
            body = body.and(pack + "." + value.getKey(), value.getValue());
        }
        return body;
    }

    private static Batch release(Batch batch) {
        MAKER.record("releases", goods(batch).and("lot", "L1"));
        return batch;
    }

    private static Body goods(Batch batch) {
        return Body.of("codes", batch.codes()).in(TestPartner.REGION);
    }

    private static Body goods(Batch batch, Body attributes) {
        return goods(batch).and("attributes", attributes);
    }

    private static void step(ApiClient by, Batch batch, String step, Body attributes) {
        by.record("steps", goods(batch, attributes).and("step", step));
    }

    private static List<String> findings(JsonObject answer) {
        return answer.containsKey("findings")
                ? Reply.rows(answer, "findings").stream()
                        .map(finding -> finding.getString("code"))
                        .toList()
                : List.of();
    }

    private static String page(Batch batch) {
        return ApiClient.VISITOR
                .get("/01/" + batch.gtin() + "/21/" + batch.code(0))
                .expect(200)
                .text();
    }

    private static String toldToTheBrand() {
        APPLICATION.the(PackFindingCollectionTask.class).run(BRAND.organisation.id());
        APPLICATION.settle();
        return MAKER.get("events?after=0&type=pack.finding").expect(200).text();
    }

    private static String report(String name) {
        String job = MAKER.post(
                        "packs/reports",
                        Body.of("report", name).and("from", "2020-01-01").and("to", "2099-12-31"))
                .expect(202)
                .object()
                .getString("id");
        APPLICATION.settle();
        return MAKER.get("jobs/" + job + "/result").expect(200).text();
    }
}
