package com.jitrace.app.web.rest.industry;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.IndustryPackRunner;
import com.jitrace.app.goods.context.ProductLabelTextReader;
import com.jitrace.app.insight.industry.PackFindingCollectionTask;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.BikePack;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.spi.ItemContext;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the platform does with a pack, shown with {@link BikePack}. */
@Tag("deep-rest")
class PackRulesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Cycles");
    private static final ApiClient ADMIN = BRAND.admin;
    private static final ApiClient SHOP = BRAND.partner().distributor;
    private static final Body ON =
            Body.of("enabled", true).and("settings", Body.EMPTY).and("stopOnFailure", false);

    private final Batch bikes = BRAND.issued(BRAND.product("Bike"), 40);

    @BeforeAll
    static void theShopMayRecordSteps() {
        BRAND.partner().authorise(TestPartner.scope("observe"));
    }

    @BeforeEach
    void thePackIsOn() {
        ADMIN.post("packs/bike", ON).expect(200);
        ADMIN.record("products", product(Body.of("bike.frame", "steel")));
    }

    private Body product(Body attributes) {
        return Body.of("gtin", bikes.gtin()).and("name", "Bike").and("attributes", attributes);
    }

    private void release() {
        ADMIN.record("releases", bikes.all().and("lot", "L1").in("DE-HH"));
    }

    private Body lot(Body attributes) {
        return Body.of("product", bikes.gtin()).and("lot", "L1").and("attributes", attributes);
    }

    private static Body inspection(Body goods, String passed) {
        return goods.in("DE-HH").and("step", "bike.inspect").and("attributes", Body.of("bike.passed", passed));
    }

    private String page(int index, String language) {
        return ApiClient.VISITOR
                .with("Accept", "text/html")
                .get("/c/" + bikes.code(index) + "?lang=" + language)
                .expect(200)
                .text();
    }

    private List<String> findings() {
        APPLICATION.the(PackFindingCollectionTask.class).run(BRAND.organisation.id());
        return ADMIN.list("packs/findings").stream()
                .filter(row -> row.getString("goods").startsWith(bikes.ref()))
                .map(row -> row.getJsonObject("finding").getString("code") + " " + row.getInt("items"))
                .toList();
    }

    @Test
    void aPartnersFailedInspectionStopsExactlyTheseItemsAndReachesBrandAndConsumer() {
        release();
        BRAND.partner().holds(bikes.all());
        String state = bikes.state(17);
        SHOP.record("steps", inspection(bikes.items(15, 17), "No"));

        assertThat(SHOP.post("sales", bikes.items(16, 30).in("DE-HH")).faultsWithSubjects())
                .containsExactly(bikes.ref() + "/16-17 bike.failed");
        assertThat(SHOP.post(
                                "sales?lang=zh-CN",
                                Body.codes(bikes.code(2), bikes.code(17), bikes.code(39))
                                        .in("DE-HH"))
                        .rows("errors"))
                .map(fault -> fault.getString("detail"))
                .containsExactly(bikes.code(17) + "：未通过检验。");
        assertThat(bikes.state(17)).isEqualTo(state);
        assertThat(Reply.rows(bikes.verdict(17), "findings"))
                .map(one -> one.getString("code"))
                .containsExactly("bike.failed");
        assertThat(bikes.verdict(18)).doesNotContainKey("findings");
        assertThat(page(17, "en")).contains("verdict amber", "It failed its inspection.", ">Inspection<");
        assertThat(ADMIN.get("notices").text()).contains("pack.finding");
        assertThat(findings()).containsExactly("bike.failed 3");

        SHOP.record("steps", inspection(bikes.items(17, 17), "yes"));
        SHOP.record("sales", bikes.items(17, 30).in("DE-HH"));
        BRAND.assertRebuildsTheSame();
        assertThat(bikes.verdict(16)).containsKey("findings");
    }

    @Test
    void aCaseIsStoppedForOneOfItsItems() {
        release();
        String unit = ADMIN.record("packings", bikes.items(0, 5).in("DE-HH")).getString("unit");
        ADMIN.record("steps", inspection(bikes.items(3, 3), "no"));
        Body shipment = Body.of("unit", unit).and("to", BRAND.partner().party).in("DE-HH");
        assertThat(ADMIN.post("shipments", shipment).faultsWithSubjects())
                .containsExactly(bikes.ref() + "/3 bike.failed");

        ADMIN.record("steps", inspection(Body.of("unit", unit), "yes"));
        ADMIN.record("shipments", shipment);
    }

    @Test
    void theLabelOfACaseDoesNotStandForItemsThatOthersSoldOutOfIt() {
        release();
        String unit = ADMIN.record("packings", bikes.items(0, 1).in("DE-HH")).getString("unit");
        BRAND.partner().holds(Body.of("unit", unit));
        BRAND.partner().delivers(Body.of("unit", unit));
        ADMIN.record("receipts", Body.of("unit", unit).in("DE-HH"));
        ADMIN.record("sales", bikes.items(0, 1).in("DE-HH"));

        assertThat(SHOP.post("steps", Body.codes(unit).in("DE-HH").and("step", "bike.repair"))
                        .faults())
                .containsExactly("packs.scan-sold");
    }

    @Test
    void aStepNeedsTheGoodsInHandAndItsValues() {
        release();
        ADMIN.record("sales", bikes.items(0, 0).in("DE-HH"));
        assertThat(SHOP.post("steps", inspection(Body.codes(bikes.code(1)), "no"))
                        .faults())
                .containsExactly("capture.not-held");
        assertThat(SHOP.post("steps", inspection(Body.codes(bikes.code(0)), "no"))
                        .faults())
                .containsExactly("capture.not-held");
        assertThat(SHOP.post("steps", bikes.items(0, 0).in("DE-HH").and("step", "bike.repair"))
                        .faults())
                .containsExactly("packs.scan-sold");
        SHOP.record("steps", Body.codes(bikes.code(0)).in("DE-HH").and("step", "bike.repair"));

        assertThat(ADMIN.post("steps", inspection(bikes.items(1, 1), ""))
                        .expect(422)
                        .text())
                .contains("Passed: Please fill this in.");
        assertThat(ADMIN.post("sales", bikes.items(1, 1).in("DE-HH").and("attributes", Body.of("tea.cold", "3")))
                        .expect(422)
                        .text())
                .contains("tea.cold");
        assertThat(ADMIN.post(
                                "steps",
                                inspection(
                                        BRAND.released(BRAND.product("Helmet"), 1)
                                                .all(),
                                        "yes"))
                        .faults())
                .containsExactly("packs.no-step");
    }

    @Test
    void aWarningIsAnsweredAndKeptAndTheReportLeavesOutWhatWasCorrected() {
        release();
        BRAND.partner().expects(bikes.all());
        JsonObject frozen =
                SHOP.record("receipts", bikes.items(0, 9).in("DE-HH").and("attributes", Body.of("bike.cold", "-4,5")));
        JsonObject wrong = SHOP.record("receipts", bikes.items(10, 19).in("DE-HH"));
        SHOP.record("sales", bikes.items(4, 4).in("DE-HH"));
        SHOP.record(
                "corrections",
                Body.of("submission", wrong.getJsonArray("submissions").getFirst())
                        .in("DE-HH"));
        assertThat(Reply.rows(frozen, "findings"))
                .map(one -> one.getString("detail"))
                .containsExactly("It came at -4.5\u00a0°C.");
        assertThat(findings()).containsExactly("bike.frost 10");

        assertThat(report("2000-01-01", "2099-01-01"))
                .singleElement()
                .asString()
                .matches(bikes.ref() + "/0-9,\\w.*,-4.5");
        assertThat(report("2000-01-01", "2001-01-01")).isEmpty();
    }

    @Test
    void aReportsPeriodIsInTheBrandsTimeZone() {
        release();
        BRAND.partner().expects(bikes.all());
        Instant received = APPLICATION.clock().instant();
        SHOP.record("receipts", bikes.all().in("DE-HH"));

        // at any time, one of them has another day than UTC
        for (String zone : List.of("Pacific/Kiritimati", "Pacific/Pago_Pago", "UTC")) {
            BRAND.organisation.as(
                    Role.BRAND_ADMIN, () -> APPLICATION.the(SiteService.class).chooseZone(zone));
            String day = LocalDate.ofInstant(received, ZoneId.of(zone)).toString();
            assertThat(report(day, day)).as(zone).hasSize(1);
        }
    }

    private List<String> report(String firstDay, String lastDay) {
        String job = ADMIN.post(
                        "packs/reports",
                        Body.of("report", "bike.receipts").and("from", firstDay).and("to", lastDay))
                .expect(202)
                .object()
                .getString("id");
        APPLICATION.settle();
        return ADMIN.get("jobs/" + job + "/result")
                .expect(200)
                .text()
                .lines()
                .filter(line -> line.startsWith(bikes.ref()))
                .toList();
    }

    @Test
    void aSettingMakesARuleAskForTheLotsFieldWhichThePageShowsAsText() {
        assertThat(ADMIN.post("packs/bike", ON.and("settings", Body.of("bike.strict", "maybe")))
                        .faults())
                .containsExactly("packs.said");
        ADMIN.post("packs/bike", ON.and("settings", Body.of("bike.strict", "yes")))
                .expect(200);
        assertThat(ADMIN.post("releases", bikes.all().and("lot", "L1")).faults())
                .containsExactly("bike.no-paint");

        assertThat(ADMIN.post("lots", lot(Body.of("bike.paint", "r".repeat(21))))
                        .expect(422)
                        .text())
                .contains("Paint: At most 20");
        ADMIN.csv("lots/imports", "gtin,lot,Bike.Paint", bikes.gtin() + ",L1,<b>red")
                .expect(200);
        release();
        assertThat(page(0, "en")).contains("<h2>Bicycle</h2>", "&lt;b&gt;red");
        assertThat(page(0, "de")).contains("lang=\"de\"", "<h2>Fahrrad</h2>", "<dt>Paint</dt>");
    }

    @Test
    void aPackThatThrowsStopsSalesAndShipmentsButNothingElse() {
        ADMIN.record("products", product(Body.of("bike.frame", "broken")));
        assertThat(Reply.rows(ADMIN.record("releases", bikes.all().in("DE-HH")), "findings"))
                .map(one -> one.getString("code"))
                .containsExactly("packs.not-checked");
        assertThat(page(0, "en")).contains("data-state=\"OPEN\"", "verdict amber", "not available at the moment");
        assertThat(APPLICATION.the(IndustryPackRunner.class).faults())
                .map(fault -> fault.pack() + " " + fault.method())
                .contains("bike checkStep", "bike verdictReasons", "bike consumerSections");

        assertThat(ADMIN.post("sales", bikes.all().in("DE-HH")).faults()).containsExactly("packs.not-checked");
        assertThat(ADMIN.post("shipments", bikes.all().and("to", BRAND.partner().party))
                        .faults())
                .containsExactly("packs.not-checked");
        ADMIN.record("packings", bikes.items(0, 1));

        ADMIN.post("packs/bike", ON.and("stopOnFailure", true)).expect(200);
        assertThat(ADMIN.post("packings", bikes.items(2, 3)).faults()).containsExactly("packs.not-checked");
    }

    @Test
    void aStopStaysWhenTheProductsFieldsAreCleared() {
        release();
        ADMIN.record("steps", inspection(bikes.items(0, 0), "no"));

        BRAND.user.record("products", product(Body.EMPTY));

        assertThat(ADMIN.post("sales", bikes.items(0, 1).in("DE-HH")).faultsWithSubjects())
                .containsExactly(bikes.ref() + "/0 bike.failed");
        assertThat(bikes.verdict(0).getString("assessment")).isEqualTo("WARNING");
        ADMIN.record("sales", bikes.items(1, 1).in("DE-HH"));
    }

    @Test
    void aStopStaysBehindManyLaterSteps() {
        release();
        Body bike = bikes.items(0, 0);
        ADMIN.record("steps", inspection(bike, "no"));
        for (int repair = 0; repair < ItemContext.STEPS_MAX; repair++) {
            ADMIN.post("steps", bike.and("step", "bike.repair")).expect(202);
        }
        TestApplication.running().settleAndPublish();

        assertThat(ADMIN.post("sales", bike.in("DE-HH")).faults()).containsExactly("bike.failed");
    }

    @Test
    void aStopStaysWhenItsPackIsSwitchedOffUntilTwoPeopleReleaseTheGoods() {
        release();
        ADMIN.record("steps", inspection(bikes.items(0, 0), "no"));
        assertThat(ADMIN.post("packs/bike/releases", Body.EMPTY).faults()).containsExactly("packs.release-needs-off");

        ADMIN.post("packs/bike", Body.of("enabled", false)).expect(200);
        assertThat(ADMIN.post("sales", bikes.all().in("DE-HH")).faultsWithSubjects())
                .containsExactly(bikes.ref() + "/0 bike.failed");
        assertThat(bikes.verdict(0).getString("assessment")).isEqualTo("WARNING");
        assertThat(page(0, "en")).doesNotContain("pack-section");

        releaseGoods(BRAND, "bike");
        assertThat(bikes.verdict(0).getString("assessment")).isEqualTo("CLEAR");
        ADMIN.record("sales", bikes.all().in("DE-HH"));
    }

    @Test
    void goodsOfAPackThatIsNoLongerInstalledWaitForItOrForTwoPeople() {
        TestBrand brand = TestBrand.fresh("Unplugged");
        Batch cycles = brand.issued(brand.product("Cycle"), 2);
        Batch bells = brand.released(brand.product("Bell"), 1);
        brand.admin.post("packs/bike", ON).expect(200);
        brand.admin.record(
                "products",
                Body.of("gtin", cycles.gtin()).and("name", "Cycle").and("attributes", Body.of("bike.frame", "steel")));
        brand.admin.record("releases", cycles.all());
        brand.admin.record("steps", inspection(cycles.items(0, 0), "no"));
        brand.partner().holds(cycles.items(1, 1));
        renamePack(brand);

        assertThat(brand.admin.post("sales", cycles.items(0, 0).in("DE-HH")).faults())
                .containsExactly("capture.pack-missing");
        assertThat(brand.partner()
                        .distributor
                        .post("sales", cycles.items(1, 1).in("DE-HH"))
                        .faults())
                .containsExactly("capture.pack-missing");
        assertThat(cycles.verdict(0).getString("assessment")).isEqualTo("WARNING");
        brand.partner().delivers(cycles.items(1, 1));
        brand.admin.record("receipts", cycles.items(1, 1));
        brand.admin.record("sales", bells.all().in("DE-HH"));

        brand.admin.post("packs/gone", Body.of("enabled", false)).expect(200);
        brand.admin.record("sales", cycles.items(1, 1).in("DE-HH"));
        assertThat(brand.admin.post("sales", cycles.items(0, 0).in("DE-HH")).faults())
                .containsExactly("capture.pack-missing");

        releaseGoods(brand, "gone");
        brand.admin.record("sales", cycles.items(0, 0).in("DE-HH"));
    }

    @Test
    void aSaleThatHasAlreadyHappenedIsRecordedAlsoWhileItsPackFailsOrIsMissing() {
        TestBrand brand = TestBrand.fresh("Belated");
        Batch cycles = brand.released(brand.product("Cycle"), 2);
        brand.admin.post("packs/bike", ON.and("stopOnFailure", true)).expect(200);
        brand.admin.record(
                "products",
                Body.of("gtin", cycles.gtin()).and("name", "Cycle").and("attributes", Body.of("bike.frame", "broken")));
        long earlier = APPLICATION.clock().millis() - 120_000;

        brand.admin.record("sales", cycles.items(0, 0).in("DE-HH").and("at", earlier));
        renamePack(brand);
        brand.admin.record("sales", cycles.items(1, 1).in("DE-HH").and("at", earlier));

        APPLICATION.settleAndPublish();
        assertThat(brand.admin.get("alerts").text())
                .contains("STOPPED_GOODS_SOLD", "sold-pack-rule", "sold-pack-missing");
    }

    private static void releaseGoods(TestBrand brand, String pack) {
        String approval = brand.admin
                .send("POST", "packs/" + pack + "/releases")
                .expect(202)
                .object()
                .getString("approval");
        assertThat(TestBrand.decide(brand.admin, approval).status())
                .as("by the one who asked")
                .isNotEqualTo(200);
        TestBrand.decide(brand.secondAdmin, approval).expect(200);
    }

    /** A running application cannot lose a pack, so the brand's data get the id of one that is not installed. */
    private static void renamePack(TestBrand brand) {
        TestSessions.inTransaction(brand.organisation.id(), session -> {
            Sql.of("UPDATE pack_choice SET pack = 'gone' WHERE pack = 'bike'").execute(session);
            Sql.of("UPDATE opening SET content = REPLACE(content, 'bike.', 'gone.')")
                    .execute(session);
            Sql.of("UPDATE product SET sheet = REPLACE(sheet, 'bike.', 'gone.')")
                    .execute(session);
            return true;
        });
    }

    @Test
    void aPackThatIsOffOffersNothingAndItsValuesStay() {
        release();
        ADMIN.record("steps", inspection(bikes.all(), "yes"));
        assertThat(SHOP.get("steps").text()).contains("bike.inspect");
        assertThat(TestBrand.shared().admin.get("steps").text()).doesNotContain("bike");
        BRAND.user.post("packs/bike", Body.of("enabled", false)).expect(403);
        ADMIN.post("packs/bike", Body.of("enabled", false)).expect(200);

        assertThat(SHOP.list("steps")).isEmpty();
        assertThat(bikes.verdict(0)).doesNotContainKey("findings");
        ADMIN.record("sales", bikes.all().in("DE-HH"));
        ADMIN.record("products", Body.of("gtin", bikes.gtin()).and("name", "Roadster"));
        assertThat(ADMIN.get("products/" + bikes.product()).text()).contains("steel");
        assertThat(ADMIN.post("products", product(Body.of("bike.frame", "broken")))
                        .faults())
                .containsExactly("packs.is-off");
    }

    @Test
    void aBrandsOwnFieldsAreCheckedAndShownAsItChose() {
        Body weight = Body.of("id", "weight")
                .and("target", "PRODUCT")
                .and("type", "NUMBER")
                .and("label", "Rider's {weight}")
                .and("unit", "kg")
                .and("shown", true);
        Body ofLots = Body.of("target", "LOT").and("type", "TEXT").and("label", "Line");
        Stream.of(
                        weight,
                        ofLots.and("id", "line").and("shown", true),
                        ofLots.and("id", "cost").and("shown", false))
                .forEach(field -> ADMIN.post("fields", field).expect(200));
        assertThat(ADMIN.post("fields", weight.and("unit", "lb")).faults()).containsExactly("fields.fixed");
        assertThat(ADMIN.post("products", product(Body.of("x.weight", "heavy"))).faults())
                .containsExactly("attribute.not-a-number");

        ADMIN.record("products", product(Body.of("x.weight", "120")));
        ADMIN.post("lots", lot(Body.of("x.line", "Hall Seven").and("x.cost", "Trade secret")))
                .expect(200);
        release();
        ADMIN.post("fields", weight.and("retired", true)).expect(200);
        assertThat(page(0, "en"))
                .contains("Rider's {weight}", "120\u00a0kg", "Hall Seven")
                .doesNotContain("Trade secret");
        assertThat(TestBrand.shared().admin.list("fields")).isEmpty();
    }

    @Test
    void labelsGetThePacksLines() {
        assertThat(APPLICATION.the(ProductLabelTextReader.class).printedLines(BRAND.organisation.id(), bikes.gtin()))
                .contains(List.of("Ride <safely> & far"));
    }

    @Test
    void onlyItsSellerRepairsAnItemByAGuessableSerial() {
        Batch own = BRAND.adopted(bikes.gtin(), Body.EMPTY, List.of("FRAME-1", "FRAME-2"));
        ADMIN.record("releases", own.all().and("lot", "L1").in("DE-HH"));
        BRAND.partner().holds(own.all());
        SHOP.record("sales", own.items(0, 0).in("DE-HH"));
        BRAND.partner().delivers(own.items(1, 1));
        ADMIN.record("receipts", own.items(1, 1).in("DE-HH"));
        ADMIN.record("sales", own.items(1, 1).in("DE-HH"));

        SHOP.record("steps", Body.codes("FRAME-1").in("DE-HH").and("step", "bike.repair"));
        assertThat(SHOP.post("steps", Body.codes("FRAME-2").in("DE-HH").and("step", "bike.repair"))
                        .faults())
                .containsExactly("capture.guessable-serial");
    }
}
