package com.jitrace.app.web.rest.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.recall.RecallAnswerService;
import com.jitrace.app.supply.recall.RecallImpact;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sale that has already happened is recorded whatever stops its goods, and their brand gets an alert. */
@Tag("deep-rest")
class LateSalesOfStoppedGoodsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Dairy");
    private static final TestPartner SHOP = BRAND.newPartner("Corner shop");
    private static final String RULES = """
            {"format":1,"steps":[{"id":"spoil","label":"Spoiled","fields":[]}],
            "rules":[{"id":"spoiled","at":["sell"],"when":[["last.spoil","set"]],"effect":"stop","text":"Spoiled."}]}""";

    private final Batch milk = BRAND.released(BRAND.product("Milk"), 6);

    @BeforeAll
    static void prepare() {
        SHOP.authorise(TestPartner.scope("receive", "ship", "sell", "return"));
        TestRules.publish(BRAND.organisation.person(Role.BRAND_ADMIN), RULES);
    }

    @Test
    void theSaleOfARecalledItemIsKeptOffTheChainAndChasedUntilTheItemComesBack() {
        SHOP.holds(milk.all());
        recall(1, 3);
        assertThat(SHOP.distributor.post("sales", now(milk.items(1, 1))).faults())
                .containsExactly("capture.recalled");
        assertThat(alerts(milk)).isEmpty();

        ApiClient till = SHOP.distributor.with("Idempotency-Key", "till-" + milk.ref());
        Body sale = earlier(milk.items(1, 2)).and("city", "Hamburg");
        JsonObject answer = till.post("sales", sale).expect(202).object();

        assertThat(answer.getJsonArray("submissions")).isEmpty();
        assertThat(findings(answer)).containsExactly("capture.sold-recalled");
        assertThat(till.post("sales", sale).expect(202).object()).isEqualTo(answer);
        SHOP.distributor
                .post("sales", earlier(milk.items(2, 2)).and("city", "Hamburg"))
                .expect(202);
        assertThat(alerts(milk)).singleElement().satisfies(alert -> {
            assertThat(alert.getInt("items")).isEqualTo(2);
            assertThat(BRAND.admin
                            .get("alerts/" + alert.getInt("id"))
                            .expect(200)
                            .text())
                    .contains(SHOP.party, "sold-recalled");
        });
        assertThat(List.of(chased(SHOP.distributor), chased(BRAND.admin)))
                .allSatisfy(
                        list -> assertThat(list).containsExactly(SHOP.party + " 1 Hamburg", SHOP.party + " 2 Hamburg"));
        assertThat(milk.state(1)).isEqualTo("RECALLED");

        SHOP.delivers(milk.items(1, 1));
        assertThat(chased(SHOP.distributor)).containsExactly(SHOP.party + " 2 Hamburg");
    }

    @Test
    void theOtherItemsOfSuchASaleGoOnTheChain() {
        SHOP.holds(milk.all());
        recall(1, 1);

        JsonObject answer = SHOP.distributor.record("sales", earlier(milk.items(0, 2)));

        assertThat(answer.getInt("items")).isEqualTo(3);
        assertThat(List.of(milk.state(0), milk.state(1), milk.state(2))).containsExactly("SOLD", "RECALLED", "SOLD");
        assertThat(chased(SHOP.distributor)).containsExactly(SHOP.party + " 1 ");
        RecallImpact onItsPage = BRAND.organisation.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION
                        .the(RecallAnswerService.class)
                        .progress(APPLICATION
                                .the(RecallService.class)
                                .published()
                                .getFirst()
                                .id())
                        .orElseThrow()
                        .effect());
        assertThat(List.of(onItsPage.soldItems(), onItsPage.heldItems())).containsExactly(1L, 0L);
    }

    @Test
    void aDealersReportOfARecalledItemNamesTheDealerAndTheDay() {
        Reply admitted = BRAND.admin.post(
                "tiers",
                Body.of("name", "Farm stall").and("preset", "DISTRIBUTOR").and("places", List.of("DE-HH")));
        String dealer = BRAND.admin.certified(admitted).getString("party");
        BRAND.admin.record("shipments", milk.all().and("to", dealer));
        recall(0, 0);
        Instant sold = APPLICATION.clock().instant();
        APPLICATION.clock().move(Duration.ofDays(4));

        BRAND.user.record("partner-sales", now(milk.items(0, 1)).and("at", sold.toString()));

        assertThat(chased(BRAND.admin)).containsExactly(dealer + " 0 ");
        assertThat(BRAND.admin.get("recalled-sales").text())
                .contains(TimeZones.day(sold.toEpochMilli(), TestPartner.REGION).toString());
        assertThat(chased(SHOP.distributor)).isEmpty();
        assertThat(alerts(milk)).singleElement().asString().contains(dealer);
    }

    @Test
    void aTillThatWasOfflineForWeeksStillReportsItsSales() {
        SHOP.holds(milk.all());
        recall(0, 1);
        Instant sold = APPLICATION.clock().instant().minus(Duration.ofDays(20)).truncatedTo(ChronoUnit.SECONDS);
        String day = TimeZones.day(sold.toEpochMilli(), TestPartner.REGION).toString();

        SHOP.distributor.record(
                "sales", now(Body.codes(milk.code(0), milk.code(2))).and("at", sold.toString()));
        Reply file = SHOP.distributor
                .csv("imports?act=sell", "code,region,at", milk.code(1) + ",DE-HH," + sold)
                .expect(201);
        assertThat(file.rows("faults")).isEmpty();
        SHOP.distributor.post("imports/" + file.object().getString("id") + "/commits", Body.EMPTY);

        assertThat(chased(SHOP.distributor)).containsExactly(SHOP.party + " 0 ", SHOP.party + " 1 ");
        assertThat(SHOP.distributor.get("recalled-sales").text()).contains(day);
        assertThat(milk.state(2)).isEqualTo("SOLD");
        assertThat(milk.verdict(2).toString()).contains(day);
        Body tooOld =
                now(milk.items(3, 3)).and("at", sold.minus(Duration.ofDays(71)).toString());
        assertThat(SHOP.distributor.post("sales", tooOld).faults()).containsExactly("capture.time-window");
    }

    @Test
    void aFileOfRecalledSalesIsRecordedByItsCommitAndNotByItsDryRun() {
        SHOP.holds(milk.all());
        recall(0, 0);

        Reply preview = SHOP.distributor
                .csv("imports?act=sell", "code,region,at", milk.code(0) + ",DE-HH," + anHourAgo())
                .expect(201);
        assertThat(preview.rows("faults")).isEmpty();
        assertThat(preview.text()).contains("not on the chain");
        assertThat(chased(SHOP.distributor)).isEmpty();

        assertThat(SHOP.distributor
                        .post("imports/" + preview.object().getString("id") + "/commits", Body.EMPTY)
                        .status())
                .isBetween(200, 202);
        assertThat(chased(SHOP.distributor)).containsExactly(SHOP.party + " 0 ");
    }

    @Test
    void anEpcisEventOfSuchASaleEndsWithAWarning() {
        SHOP.holds(milk.all());
        recall(0, 0);
        Body event = Body.of("type", "ObjectEvent")
                .and("action", "OBSERVE")
                .and("eventTime", anHourAgo())
                .and("eventTimeZoneOffset", "+01:00")
                .and("bizStep", "retail_selling")
                .and("readPoint", Body.of("id", EpcisEvent.REGION_URN + TestPartner.REGION))
                .and("epcList", List.of("https://id.gs1.org/01/" + milk.gtin() + "/21/" + milk.code(0)));

        String job = SHOP.distributor
                .post(
                        "/epcis/capture",
                        Body.of("@context", List.of("https://ref.gs1.org/standards/epcis/epcis-context.jsonld"))
                                .and("type", "EPCISDocument")
                                .and("schemaVersion", "2.0")
                                .and("creationDate", anHourAgo())
                                .and("epcisBody", Body.of("eventList", List.of(event))))
                .expect(202)
                .header("Location");
        APPLICATION.settleAndPublish();
        while (APPLICATION.advanceEpcis()) {
            APPLICATION.settleAndPublish();
        }

        JsonObject ended = SHOP.distributor.read(job);
        assertThat(List.of(ended.getBoolean("running"), ended.getBoolean("success")))
                .as(ended.toString())
                .containsExactly(false, true);
        assertThat(ended.toString()).contains("capture.sold-recalled");
        assertThat(chased(SHOP.distributor)).containsExactly(SHOP.party + " 0 ");
    }

    @Test
    void expiredGoodsAndThoseThatARuleStopsAreSoldOnTheChain() {
        BRAND.user.record("lots/assignments", milk.items(0, 0).and("lot", milk.ref()));
        LocalDate expiry =
                TimeZones.day(APPLICATION.clock().millis(), TestPartner.REGION).minusDays(3);
        BRAND.admin
                .post(
                        "lots",
                        Body.of("product", milk.gtin()).and("lot", milk.ref()).and("expires", expiry.toString()))
                .expect(200);
        BRAND.user.record("steps", milk.items(1, 1).and("step", "x.spoil"));
        SHOP.holds(milk.all());
        assertThat(SHOP.distributor.post("sales", now(milk.items(0, 0))).faults())
                .containsExactly("capture.expired");
        assertThat(SHOP.distributor.post("sales", now(milk.items(1, 1))).status())
                .isEqualTo(422);
        assertThat(SHOP.distributor
                        .post("sales", earlier(milk.items(1, 1)).and("attributes", Body.of("x.unknown", "1")))
                        .status())
                .as("a wrong request stays wrong")
                .isEqualTo(422);

        assertThat(findings(SHOP.distributor.record("sales", earlier(milk.items(0, 2)))))
                .containsExactly("capture.sold-stopped");

        assertThat(List.of(milk.state(0), milk.state(1), milk.state(2))).containsOnly("SOLD");
        assertThat(alerts(milk)).singleElement().satisfies(alert -> {
            assertThat(alert.getInt("items")).isEqualTo(2);
            assertThat(BRAND.admin.get("alerts/" + alert.getInt("id")).text())
                    .contains("sold-expired", "sold-pack-rule");
        });
    }

    @Test
    void anItemWithARecalledPartIsSoldOnTheChainAlsoByItsBrand() {
        Batch hampers = BRAND.issued(BRAND.product("Hamper"), 1);
        Body line = Body.of("part", milk.product()).and("quantity", 1).and("tracing", "PIECE");
        BRAND.admin
                .post("assemblies/bills/" + hampers.product(), Body.of("lines", List.of(line)))
                .expect(201);
        BRAND.user.record("assemblies", Body.of("item", hampers.code(0)).and("parts", List.of(milk.code(0))));
        BRAND.admin.post("final-checks", Body.codes(hampers.code(0)));
        recall(0, 0);
        assertThat(BRAND.user.post("sales", now(hampers.all())).faults()).containsExactly("capture.blocked-parts");

        BRAND.user.record("sales", earlier(hampers.all()));

        assertThat(hampers.state(0)).isEqualTo("SOLD");
        assertThat(alerts(hampers)).hasSize(1);
    }

    private void recall(int first, int last) {
        BRAND.approved("recalls", milk.items(first, last).and("reason", "Glass").and("remedy", "Return it"));
    }

    private static Body now(Body goods) {
        return goods.in(TestPartner.REGION);
    }

    private static Body earlier(Body goods) {
        return now(goods).and("at", anHourAgo());
    }

    private static String anHourAgo() {
        return APPLICATION
                .clock()
                .instant()
                .minus(Duration.ofHours(1))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
    }

    private static List<String> findings(JsonObject answer) {
        return Reply.rows(answer, "findings").stream()
                .map(one -> one.getString("code"))
                .toList();
    }

    private static List<JsonObject> alerts(Batch batch) {
        APPLICATION.settleAndPublish();
        return BRAND.admin.list("alerts").stream()
                .filter(alert -> alert.getString("kind").equals("STOPPED_GOODS_SOLD")
                        && alert.toString().contains(batch.ref()))
                .toList();
    }

    /** Seller, item and city. */
    private List<String> chased(ApiClient reader) {
        APPLICATION.settleAndPublish();
        return reader.list("recalled-sales").stream()
                .filter(sale -> sale.getString("batch").equals(milk.ref()))
                .flatMap(sale -> IntStream.rangeClosed(sale.getInt("first"), sale.getInt("last"))
                        .mapToObj(item -> sale.getString("seller") + " " + item + " " + sale.getString("city")))
                .sorted()
                .toList();
    }
}
