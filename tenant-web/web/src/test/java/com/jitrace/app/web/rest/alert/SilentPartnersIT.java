package com.jitrace.app.web.rest.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.AlertFilter;
import com.jitrace.app.channel.casework.CaseDecision;
import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.detection.ShipmentAlertListener;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportedVerdict;
import com.jitrace.app.consumer.verification.AuthorisedShopFinder;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.numbers.BookGrouping;
import com.jitrace.app.insight.numbers.GoodsOverviewService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A French brand whose distributors record nothing, and whose consumers type no place. */
@Tag("deep-rest")
class SilentPartnersIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Skincare");
    private static final String IBERIA = admit(Body.of("name", "Iberia Belleza"), "Espagne");
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final String number = "N-" + NUMBERS.incrementAndGet() + "-X";
    private final String product = BRAND.product("Cream " + number);

    @Test
    void aSilentPartnerIsNeverLateAndOneThatRecordsHasOneAlertUntilTheBrandConfirms() {
        TestPartner shop = BRAND.newPartner("Hamburg shop");
        shop.authorise(TestPartner.scope("receive").and("regions", List.of("DE")));
        shop.holds(BRAND.released(product, 1).all());
        shipped(IBERIA, 30);
        Batch first = shipped(shop.party, 4);
        shipped(shop.party, 6);
        APPLICATION.clock().move(Duration.ofDays(3));
        APPLICATION.settleAndPublish();
        APPLICATION.the(ShipmentAlertListener.class).review(BRAND.organisation.id());

        assertThat(only("LATE_SHIPMENT").getInt("items")).isEqualTo(10);
        assertThat(numbers())
                .containsEntry("ES", "stock 30, on the way 0, late 0, checks 0")
                .containsEntry("FR-CVL", "stock 0, on the way 10, late 10, checks 0");

        TestBrand.shared()
                .admin
                .post("arrivals", Body.of("partner", shop.party))
                .expect(404);
        BRAND.user
                .post("arrivals", Body.of("partner", shop.party).and("batch", first.ref()))
                .expect(200);
        assertThat(only("LATE_SHIPMENT").getInt("items")).isEqualTo(6);
        assertThat(items(only("LATE_SHIPMENT"))).hasSize(1);
        assertThat(numbers()).containsEntry("DE", "stock 4, on the way 0, late 0, checks 0");

        Body silent = Body.of("partner", shop.party).and("silent", true);
        TestBrand.shared().admin.post("arrivals/silent-partners", silent).expect(404);
        BRAND.admin.post("arrivals/silent-partners", silent).expect(204);
        assertThat(alerts()).isEmpty();
        assertThat(BRAND.user
                        .get("goods?place=DE&stage=STOCK&product=" + product)
                        .expect(200)
                        .text())
                .contains(first.ref());
    }

    @Test
    void aLotWithTwoThirdsOfItsScansAbroadIsAlertedWithItsPaperwork() {
        Batch jars = shipped(IBERIA, 1_000);
        Shoppers.scan(jars, 0, 17, "ES-MD");
        Shoppers.scan(jars, 18, 34, "DE");
        Shoppers.scan(jars, 35, 52, "CN");

        JsonObject alert = only("DIVERSION");
        assertThat(alert.getString("what")).isEqualTo("35 items of Iberia Belleza were checked in China; Germany.");
        assertThat(alert.getString("strength")).isEqualTo("STRONG");
        assertThat(items(alert))
                .extracting(line -> line.getString("order") + " " + line.getString("despatch"))
                .containsOnly("PO" + number + " DN" + number);
        assertThat(BRAND.user.get("search?q=PO" + number).text()).contains("DN" + number);
        assertThat(BRAND.user.list("arrivals?lot=" + jars.ref()))
                .extracting(row -> row.getString("receiver") + " " + row.getInt("items"))
                .containsExactly("Iberia Belleza 1000");
        assertThat(TestBrand.shared().admin.list("arrivals?lot=" + jars.ref())).isEmpty();
    }

    @Test
    void theSmallLotsOfAMarketAddUpAndItsEndFrightensNoBuyer() {
        String china = admit(Body.EMPTY, "CN");
        List<Batch> lots = Stream.generate(() -> shipped(china, 5)).limit(3).toList();
        lots.forEach(lot -> Shoppers.scan(lot, 0, 2, "FR"));

        assertThat(only("DIVERSION").getString("what")).isEqualTo("9 items of China were checked in France.");
        assertThat(items(only("DIVERSION"))).hasSize(3);

        BRAND.admin.record("tiers/" + china + "/endings", Body.EMPTY);
        assertThat(Shoppers.read(lots.getFirst(), 4, "CN-SH").label()).isEqualTo("Dealer no longer authorised");
        BRAND.admin.record("tiers/" + china + "/endings", Body.of("stockTo", BRAND.party));
        assertThat(Shoppers.read(lots.getFirst(), 4, "CN-SH").isReassuring()).isTrue();
    }

    @Test
    void aDealerSellsInItsProvincesAndIsNoticedWhenMostSalesAreCheckedAbroad() {
        TestPartner dealer = BRAND.newPartner("Catalan dealer");
        dealer.authorise(TestPartner.scope("receive", "sell").and("regions", List.of("ES-CT", "IT-MI")));
        Batch jars = shipped(dealer.party, 40);
        dealer.distributor.record("receipts", jars.all().in("Lombardy").and("city", "Milano"));
        dealer.distributor.record("sales", jars.all().in("ES-B"));
        Shoppers.scan(jars, 0, 11, "ES");
        Shoppers.scan(jars, 12, 22, "CN");
        assertThat(alerts()).isEmpty();

        Shoppers.scan(jars, 23, 39, "CN");
        assertThat(only("SALES_ABROAD").getInt("items")).isEqualTo(28);
        assertThat(items(only("SALES_ABROAD"))).hasSize(1);
    }

    @Test
    void aCodeWithSixtyChecksInADayIsNotGreenUntilTheBrandExplainsIt() {
        Batch jars = shipped(IBERIA, 2);
        IntStream.range(0, 60)
                .forEach(i -> Shoppers.scan(
                        jars, 0, 0, List.of("ES", "DE", "PL", "CN", "US").get(i % 5)));

        VerdictWording page = Shoppers.read(jars, 0, "ES-MD");
        assertThat(page.colour() + " " + page.isReassuring() + " " + page.label())
                .isEqualTo("blue false Checked often");
        assertThat(page.earlierChecks().orElseThrow()).startsWith("Checked 60 times since ");
        assertThat(Shoppers.read(jars, 1, "").earlierChecks()).contains("First check.");
        assertThat(only("COPY").getJsonArray("places")).hasSize(5);

        AlertFilter filter = new AlertFilter(
                true, Optional.empty(), "", AlertFilter.Assignee.ANYONE, number, AlertFilter.Order.STRONGEST);
        LongFunction<Map<CaseStepResult, Long>> close = shownAt -> BRAND.organisation.as(
                Role.BRAND_USER,
                () -> APPLICATION
                        .the(CaseDecisionService.class)
                        .decideAll(filter, shownAt, CaseDecision.EXPLAINED, "A fair"));
        assertThat(close.apply(0)).as("opened after the list was shown").isEmpty();
        assertThat(close.apply(APPLICATION.clock().millis())).isEqualTo(Map.of(CaseStepResult.DONE, 1L));
        assertThat(Shoppers.read(jars, 0, "ES-MD").colour()).isEqualTo("green");
    }

    @Test
    void aStolenDespatchWarnsItsBuyersAndIsNoDiversionByItsReceiver() {
        Batch jars = shipped(IBERIA, 200);
        Shoppers.scan(jars, 0, 9, "PL");
        only("DIVERSION");
        Body stolen = mark("STOLEN", "DESPATCH", "DN" + number);
        TestBrand.shared()
                .admin
                .post("goods-marks", mark("STOLEN", "CODES", jars.code(0)))
                .expect(422);
        int id = BRAND.user.post("goods-marks", stolen).expect(200).object().getInt("id");

        assertThat(Shoppers.read(jars, 50, "ES-MD").colour()).isEqualTo("red");
        Shoppers.scan(jars, 50, 50, "");
        assertThat(only("LOST_GOODS_CHECKED").getInt("items")).isEqualTo(11);
        assertThat(items(only("LOST_GOODS_CHECKED"))).hasSize(2);

        BRAND.user
                .post("goods-marks", mark("NONE", "CODES", jars.ref() + "/50-59"))
                .expect(200);
        assertThat(IntStream.of(49, 50, 59, 60)
                        .mapToObj(index -> Shoppers.read(jars, index, "ES-MD").colour()))
                .containsExactly("red", "green", "green", "red");
        assertThat(BRAND.user.list("goods-marks").getFirst().getInt("items")).isEqualTo(190);
        TestBrand.shared().admin.send("DELETE", "goods-marks/" + id).expect(404);
        BRAND.user.send("DELETE", "goods-marks/" + id).expect(204);
        assertThat(Shoppers.read(jars, 49, "ES-MD").colour()).isEqualTo("green");
        assertThat(alerts()).isEmpty();
    }

    @Test
    void theBrandHearsWhenLostGoodsAreSold() {
        Batch jars = BRAND.released(product, 3);
        BRAND.admin.record("sales", jars.items(0, 0).in("France"));
        assertThat(BRAND.user
                        .post("goods-marks", mark("LOST", "BATCH", jars.ref()))
                        .expect(200)
                        .object()
                        .getInt("sold"))
                .isEqualTo(1);
        assertThat(Shoppers.read(jars, 0, "FR-IDF").headline()).endsWith("in France.");

        APPLICATION.settleAndPublish();
        BRAND.admin.record(
                "sales",
                jars.items(1, 1).in("FR-IDF").and("at", APPLICATION.clock().millis() - 120_000));
        APPLICATION.the(ShipmentAlertListener.class).review(BRAND.organisation.id());

        assertThat(items(only("LOST_GOODS_RECORDED")))
                .extracting(line -> line.getInt("first"))
                .containsExactly(1);
    }

    @Test
    void testersAreMarkedByProductAndWarnNobody() {
        Batch testers = shipped(IBERIA, 2);
        IntStream.range(0, 13).forEach(i -> Shoppers.scan(testers, 0, 0, "ES"));
        only("COPY");
        BRAND.user
                .post("goods-marks", mark("TESTER", "PRODUCT", testers.gtin()))
                .expect(200);
        IntStream.range(0, 13).forEach(i -> Shoppers.scan(testers, 0, 1, "ES"));

        VerdictWording page = Shoppers.read(testers, 1, "US-NY");
        assertThat(page.colour() + " " + page.label()).isEqualTo("blue Tester");
        assertThat(alerts()).isEmpty();
    }

    @Test
    void aShopVisitNamesTheReceiverOfEachItemAndBecomesACase() {
        Batch jars = shipped(IBERIA, 2);
        Body scan = Body.of("code", jars.code(0)).in("Poland");
        assertThat(BRAND.user.post("visits/scans", scan).expect(200).text())
                .contains("OUTSIDE", "Iberia Belleza", "DN" + number);
        assertThat(TestBrand.shared().admin.post("visits/scans", scan).text())
                .contains("NOT_ISSUED")
                .doesNotContain("Iberia");
        Body visit = Body.codes(jars.code(0), Batch.UNKNOWN_CODE).in("PL-14");
        BRAND.user.post("visits", visit.and("seller", " ")).expect(422);
        BRAND.user.post("visits", visit.and("seller", "Drogeria {0}")).expect(201);

        JsonObject alert = only("SHOP_VISIT");
        assertThat(alert.getString("what")).startsWith("2 codes were scanned at Drogeria {0}.");
        assertThat(alert.getString("partner")).isEqualTo(IBERIA);
        assertThat(items(alert)).hasSize(1);
        assertThat(Shoppers.read(jars, 0, "ES-MD").label()).isEqualTo("Open question");
        assertThat(Shoppers.read(jars, 1, "ES-MD").colour()).isEqualTo("green");
    }

    @Test
    void aReportWithOnlyAGtinReachesTheBrandAndAForeignLinkDoesOnce() {
        Batch jars = shipped(IBERIA, 1);
        ProblemReportService problemReportService = APPLICATION.the(ProblemReportService.class);
        ReportedVerdict answered = new ReportedVerdict("en", "{}", new byte[0]);
        for (ProblemReport.Subject subject : List.of(
                new ProblemReport.Subject(jars.gtin(), "-", ""),
                new ProblemReport.Subject("", jars.gtin().substring(1), ""))) {
            ProblemReportService.Outcome outcome = problemReportService.report(
                    subject,
                    new ProblemReportDescription(ProblemReportKind.CODE_MISSING, "Scratched off", "", "PL", ""),
                    List.of(),
                    answered);
            assertThat(problemReportService.find(subject, ((ProblemReportService.Reported) outcome).token()))
                    .map(ProblemReport::productId)
                    .contains(new ProductId(product));
        }
        assertThat(only("CONSUMER_REPORT").getString("what"))
                .isEqualTo("2 reports about goods without a valid code. Places: Poland.");
        assertThat(items(only("CONSUMER_REPORT"))).isEmpty();

        IntStream.range(0, 2)
                .forEach(i -> assertThat(problemReportService.reportLink(
                                new ProblemReport.Subject("", jars.code(0), "OPEN"), "look-alike.example", answered))
                        .isTrue());
        assertThat(alerts()).extracting(alert -> alert.getInt("times")).containsExactly(2, 1);
        assertThat(Shoppers.read(jars, 0, "ES-MD").colour()).isEqualTo("green");
    }

    @Test
    void goodsForHongKongAreDivertedOnTheMainland() {
        Batch jars = shipped(admit(Body.EMPTY, "Hong Kong"), 12);

        Shoppers.scan(jars, 0, 1, "CN-HK");
        Shoppers.scan(jars, 2, 11, "CN");

        assertThat(only("DIVERSION").getInt("items")).isEqualTo(10);
    }

    @Test
    void aCountryHasOneRowOfNumbersAndABuyerFindsItsOnlineShopAndTheShopsOfAProvince() {
        Batch jars = BRAND.issued(product, 2);
        BRAND.admin.record("releases", jars.all().in("France"));
        BRAND.admin
                .post("sites", Body.of("name", "Web").and("kind", "ONLINE_SHOP").in("FR"))
                .expect(200);
        BRAND.admin
                .post("sites", Body.of("name", "Marais").and("kind", "SHOP").in("FR-75C"))
                .expect(200);

        Shoppers.scan(jars, 0, 0, "FR");

        assertThat(APPLICATION
                        .the(AuthorisedShopFinder.class)
                        .near(Shoppers.read(jars, 1, "FR-IDF").verdict())
                        .first())
                .extracting(Site::name)
                .containsExactly("Marais", "Web");
        assertThat(numbers()).isEqualTo(Map.of("FR", "stock 2, on the way 0, late 0, checks 1"));
    }

    private static String admit(Body names, String place) {
        Reply admitted = BRAND.admin
                .post("tiers", names.and("preset", "DISTRIBUTOR").and("places", List.of(place)))
                .expect(202);
        BRAND.admin.certified(admitted);
        assertThat(admitted.object()).doesNotContainKey("token");
        return admitted.object().getString("party");
    }

    /** A new lot with the name of its batch. */
    private Batch shipped(String party, int count) {
        Batch batch = BRAND.issued(product, count);
        BRAND.admin.record("releases", batch.all().and("lot", batch.ref()).in("FR-CVL"));
        BRAND.admin.record(
                "shipments",
                batch.all()
                        .and("to", party)
                        .and("advice", Body.of("order", "PO" + number).and("despatch", "DN" + number)));
        return batch;
    }

    private static Body mark(String mark, String by, String goods) {
        return Body.of("mark", mark).and("by", by).and("goods", List.of(goods));
    }

    private Map<String, String> numbers() {
        return BRAND
                .organisation
                .as(
                        Role.BRAND_USER,
                        () -> APPLICATION
                                .the(GoodsOverviewService.class)
                                .read(new GoodsOverviewService.Cut(30, new ProductId(product), ""), BookGrouping.PLACE))
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        row -> "stock %d, on the way %d, late %d, checks %d"
                                .formatted(
                                        row.getValue().stock(),
                                        row.getValue().onTheWay(),
                                        row.getValue().late(),
                                        row.getValue().checks())));
    }

    private List<JsonObject> alerts() {
        APPLICATION.deliverEvents();
        return BRAND.user.list("alerts").stream()
                .filter(alert -> alert.getString("product").equals(product))
                .toList();
    }

    private JsonObject only(String kind) {
        List<JsonObject> open = alerts();
        assertThat(open).extracting(alert -> alert.getString("kind")).containsExactly(kind);
        return open.getFirst();
    }

    private static List<JsonObject> items(JsonObject alert) {
        return BRAND.user.list("alerts/" + alert.getInt("id") + "/items");
    }
}
