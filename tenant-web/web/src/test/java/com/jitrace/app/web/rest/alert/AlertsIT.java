package com.jitrace.app.web.rest.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.detection.ShipmentAlertListener;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A brand's bad month: each trouble raises an alert that names the partner, and honest buyers raise none. */
@Tag("deep-rest")
class AlertsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String SICHUAN = "CN-SC";
    private static final String GUANGDONG = "CN-GD";
    private static final List<String> PROVINCES =
            List.of(SICHUAN, GUANGDONG, "CN-BJ", "CN-SH", "CN-ZJ", "CN-JS", "CN-HN", "CN-FJ");
    private static final TestBrand BRAND = TestBrand.fresh("Baijiu");
    private static final TestPartner WEST = distributor("Sichuan trade", SICHUAN);
    private static final TestPartner SOUTH = distributor("Guangdong trade", GUANGDONG);
    private static final AtomicInteger SUBNETS = new AtomicInteger();

    private final String name = "Spring " + SUBNETS.incrementAndGet();
    private final String product = BRAND.product(name);

    private static TestPartner distributor(String name, String region) {
        TestPartner partner = BRAND.newPartner(name);
        partner.authorise(TestPartner.scope("receive", "ship", "sell").and("regions", List.of(region)));
        return partner;
    }

    @Test
    void divertedBottlesNameTheirDistributorAndTheOthersRefusedSaleDoesToo() {
        TestPartner west = distributor("Chengdu trade", SICHUAN);
        Batch bottles = at(west, 40);

        IntStream.range(0, 2).forEach(i -> check(bottles, i, GUANGDONG));
        assertThat(alerts()).isEmpty();
        IntStream.range(2, 30).forEach(i -> check(bottles, i, GUANGDONG));

        JsonObject alert = only("DIVERSION", west);
        assertThat(alert.getString("what"))
                .isEqualTo("30 items of " + west.organisation.name() + " were checked in Guangdong, China.");
        assertThat(alert.getString("strength")).isEqualTo("STRONG");
        assertThat(BRAND.user
                        .read("alerts/" + alert.getInt("id") + "?lang=zh-CN")
                        .getString("title"))
                .isEqualTo("疑似窜货");
        assertThat(notices()).hasSize(1);

        SOUTH.distributor
                .with("Idempotency-Key", "till-1")
                .post("sales", Body.codes(bottles.code(31)).in(GUANGDONG))
                .expect(422);
        SOUTH.distributor
                .post("receipts/comparisons", Body.codes(bottles.code(32), bottles.code(33)))
                .expect(200);
        west.distributor
                .post("receipts", Body.codes(bottles.code(34)).in(SICHUAN))
                .expect(422);

        JsonObject attempt = only("REFUSED_ATTEMPT", SOUTH);
        assertThat(attempt.getInt("items")).isEqualTo(3);
        assertThat(reasons(attempt)).containsExactly("The record has the goods with " + west.organisation.name());
    }

    @Test
    void aCodeThatFortyPeopleCheckIsAlertedAndMailedOnceItWarnsConsumers() {
        Batch bottles = atWest(2);

        IntStream.range(0, 40).forEach(i -> check(bottles, 0, PROVINCES.get(i % PROVINCES.size())));

        JsonObject alert = only("COPY", WEST);
        assertThat(alert.getInt("times")).isEqualTo(40);
        assertThat(alert.getJsonArray("places")).hasSize(8);
        assertThat(alert.getString("strength")).isEqualTo("MEDIUM");
        assertThat(notices()).isEmpty();

        pass(Duration.ofDays(1));
        IntStream.range(0, 3).forEach(i -> check(bottles, 0, GUANGDONG));

        assertThat(only("COPY", WEST).getString("strength")).isEqualTo("STRONG");
        assertThat(bottles.state(0)).isEqualTo("REPEATED");
        assertThat(notices()).hasSize(1);
    }

    @Test
    void aRefilledBottleNamesItsSellerWhileHonestBuyersRaiseNothing() {
        Batch bottles = atWest(4);
        WEST.distributor.record("sales", bottles.all().in(SICHUAN));

        check(bottles, 1, "CN-BJ");
        check(bottles, 2, SICHUAN);
        check(bottles, 2, "CN-SH");
        CheckVisitorData atHome = phone();
        check(bottles, 3, SICHUAN, atHome);
        pass(Duration.ofDays(1));
        check(bottles, 3, SICHUAN, atHome);
        assertThat(alerts()).isEmpty();

        IntStream.range(0, 25).forEach(i -> check(bottles, 0, SICHUAN));

        assertThat(only("CHECKS_AFTER_SALE", WEST).getInt("times")).isEqualTo(25);
    }

    @Test
    void missingGoodsAndTheirChecksAreAlertedUntilTheGoodsTurnUp() {
        Batch bottles = BRAND.released(product, 6);
        SOUTH.expects(bottles.all());

        SOUTH.distributor
                .post(
                        "receipts",
                        Body.codes()
                                .and("count", true)
                                .and("missing", List.of(bottles.ref() + " 0-5"))
                                .in(GUANGDONG))
                .expect(200);
        assertThat(only("NOT_ARRIVED", SOUTH).getInt("items")).isEqualTo(6);
        IntStream.range(0, 2).forEach(buyer -> check(bottles, 0, ""));
        assertThat(only("MISSING_GOODS_CHECKED", SOUTH).getString("strength")).isEqualTo("STRONG");

        SOUTH.distributor.record("receipts", bottles.all().in(GUANGDONG));
        BRAND.admin.list("receipts/reports");

        assertThat(alerts()).extracting(alert -> alert.getString("kind")).containsExactly("MISSING_GOODS_CHECKED");
    }

    @Test
    void aShipmentIsAlertedWhileItIsLate() {
        Batch earlier = BRAND.released(product, 1);
        SOUTH.expects(earlier.all());
        SOUTH.distributor.record("receipts", earlier.all().in(GUANGDONG));
        Batch bottles = BRAND.released(product, 5);
        SOUTH.expects(bottles.all());
        review();
        assertThat(alerts()).isEmpty();

        pass(Duration.ofDays(3));
        review();
        int id = only("LATE_SHIPMENT", SOUTH).getInt("id");
        SOUTH.distributor.record("receipts", bottles.all().in(GUANGDONG));
        review();

        assertThat(BRAND.user.read("alerts/" + id).getString("decision")).isEqualTo("ENDED");
    }

    @Test
    void checksBeforeTheReleaseShareOneAlertWhichComesBackAfterADecisionOnlyWhenItHasDoubled() {
        Batch labels = BRAND.issued(product, 10);
        IntStream.range(0, 2).forEach(i -> check(labels, i, ""));
        assertThat(alerts()).isEmpty();
        check(labels, 2, "");
        int id = alerts().getFirst().getInt("id");
        APPLICATION.the(Databases.class).inTransaction(BRAND.organisation.id(), () -> {
            APPLICATION
                    .the(AlertRepository.class)
                    .decide(id, "EXPLAINED", APPLICATION.clock().millis());
            return true;
        });

        IntStream.range(3, 6).forEach(i -> check(labels, i, ""));
        assertThat(alerts()).isEmpty();
        check(labels, 6, "");

        assertThat(alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.getString("kind")).isEqualTo("UNRELEASED_GOODS_CHECKED");
            assertThat(alert.getInt("items")).isEqualTo(7);
        });
    }

    @Test
    void fiveHundredChecksFromOneDeskWithInventedPlacesWarnNobody() {
        Batch bottles = atWest(1);

        IntStream.range(0, 500)
                .forEach(i -> check(
                        bottles,
                        0,
                        PROVINCES.get(i % PROVINCES.size()),
                        new CheckVisitorData("192.0.2." + i % 250, "Mozilla/5.0 (browser " + i + ")", true)));

        assertThat(alerts()).isEmpty();
        assertThat(bottles.state(0)).isEqualTo("OPEN");
    }

    @Test
    void guessedProvincesRaiseOnlyAWeakAlert() {
        Batch bottles = atWest(20);

        IntStream.range(0, 14).forEach(i -> check(bottles, i, "", phone().withGuess(GUANGDONG)));
        assertThat(alerts()).isEmpty();
        IntStream.range(14, 20).forEach(i -> check(bottles, i, "", phone().withGuess(GUANGDONG)));

        assertThat(only("DIVERSION", WEST).getString("strength")).isEqualTo("WEAK");
    }

    @Test
    void aDryRunChangesNothingAndSavedThresholdsHold() {
        Batch bottles = atWest(2);
        Body keen = Body.of("alertPoints", 15)
                .and("amberPoints", 50)
                .and("redByHand", false)
                .and("divertedItems", 3)
                .and("divertedPercent", 20);
        Body usual = keen.and("alertPoints", 35);
        IntStream.range(0, 3).forEach(i -> check(bottles, 0, ""));

        assertThat(triedBatches(keen)).contains(bottles.ref());
        assertThat(triedBatches(usual)).doesNotContain(bottles.ref());
        assertThat(BRAND.user.read("thresholds")).isEqualTo(usual.json());
        assertThat(BRAND.admin.post("thresholds", keen.and("amberPoints", 45)).text())
                .contains("amberPoints", "from 50 to 200");
        BRAND.user.post("thresholds", keen).expect(403);

        BRAND.admin.post("thresholds", keen).expect(200);
        check(bottles, 0, "");
        APPLICATION.deliverEvents();
        BRAND.admin.post("thresholds", usual).expect(200);

        int id = only("COPY", WEST).getInt("id");
        backdate(id, Duration.ofDays(61));
        review();
        assertThat(BRAND.user.read("alerts/" + id).getString("decision"))
                .as("a weak alert fades")
                .isEqualTo("ENDED");
    }

    @Test
    void partnersAndOtherBrandsSeeNoAlerts() {
        Batch labels = BRAND.issued(product, 3);
        IntStream.range(0, 3).forEach(i -> check(labels, i, ""));
        assertThat(alerts()).hasSize(1);

        WEST.distributor.get("alerts").expect(403);
        assertThat(TestBrand.shared().admin.list("alerts"))
                .noneMatch(alert -> alert.getString("product").equals(product));
    }

    private List<String> triedBatches(Body thresholds) {
        APPLICATION.deliverEvents();
        return BRAND.admin.post("thresholds/dry-runs", thresholds).expect(200).rows("highest").stream()
                .map(code -> code.getString("batch"))
                .toList();
    }

    private Batch atWest(int count) {
        return at(WEST, count);
    }

    private Batch at(TestPartner partner, int count) {
        Batch bottles = BRAND.released(product, count);
        partner.expects(bottles.all());
        partner.distributor.record("receipts", bottles.all().in(SICHUAN));
        return bottles;
    }

    private static CheckVisitorData phone() {
        return new CheckVisitorData(
                "2001:db8:" + Integer.toHexString(SUBNETS.incrementAndGet()) + "::1", "Mozilla/5.0 (phone)", true);
    }

    private static void check(Batch batch, int index, String region) {
        check(batch, index, region, phone());
    }

    private static void check(Batch batch, int index, String region, CheckVisitorData visit) {
        APPLICATION
                .the(VerdictService.class)
                .check(Optional.empty(), batch.code(index), CheckLocation.named(region), visit);
    }

    private static void pass(Duration time) {
        APPLICATION.deliverEvents();
        APPLICATION.clock().move(time);
        APPLICATION.settleAndPublish();
    }

    /** The clock is shared with other tests, whose authorisations would end. */
    private static void backdate(int alert, Duration time) {
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            Sql.of("UPDATE alert SET changed_at = changed_at - ? WHERE id = ?", time.toMillis(), alert)
                    .execute(session);
            return true;
        });
    }

    private static void review() {
        APPLICATION.the(ShipmentAlertListener.class).review(BRAND.organisation.id());
    }

    /** The open alerts about this test's product. */
    private List<JsonObject> alerts() {
        APPLICATION.deliverEvents();
        return BRAND.user.list("alerts").stream()
                .filter(alert -> alert.getString("product").equals(product))
                .toList();
    }

    private JsonObject only(String kind, TestPartner partner) {
        List<JsonObject> found = alerts().stream()
                .filter(alert -> alert.getString("kind").equals(kind))
                .toList();
        assertThat(found).as("%s among %s", kind, alerts()).hasSize(1);
        assertThat(found.getFirst().getString("partner")).isEqualTo(partner.party);
        assertThat(found.getFirst().getString("what")).contains(partner.organisation.name());
        return found.getFirst();
    }

    private static List<String> reasons(JsonObject alert) {
        return Reply.rows(alert, "reasons").stream()
                .map(reason -> reason.getString("text"))
                .toList();
    }

    private List<JsonObject> notices() {
        return BRAND.user.list("notices").stream()
                .filter(notice -> notice.getString("kind").equals("alert.raised"))
                .filter(notice -> notice.getString("argument").matches(".*" + name + "( · .*)?"))
                .toList();
    }
}
