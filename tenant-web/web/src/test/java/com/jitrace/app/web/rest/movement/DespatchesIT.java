package com.jitrace.app.web.rest.movement;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.despatch.Despatch;
import com.jitrace.app.goods.despatch.DespatchQueries;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Items 0 to 5 are of lot A, and 6 to 11 of lot B. */
class DespatchesIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner SHOP = BRAND.partner();
    private static final ApiClient SENDER = BRAND.admin;
    private static final ApiClient RECEIVER = SHOP.distributor;

    private final Batch wine = BRAND.issued(BRAND.product("Advised wine"), 12);
    private final String number = "发货-" + wine.ref();
    private final Body advice = Body.of("despatch", number).and("order", "PO-" + wine.ref());

    @BeforeEach
    void release() {
        SENDER.record("releases", wine.items(0, 5).and("lot", "A"));
        SENDER.record("releases", wine.items(6, 11).and("lot", "B"));
    }

    @Test
    void shippedGoodsAreComparedWithTheLinesUntilTheSenderMendsThem() {
        announce(line("a", 6));
        assertBothSee("ANNOUNCED");
        ship(wine.items(3, 7));
        assertBothSee("DIFFERS", "SHIPPING WRONG_LOT a>B 2", "SHIPPING DATA_WITHOUT_GOODS a> 1");
        ship(wine.items(0, 2));
        assertBothSee("DIFFERS", "SHIPPING GOODS_WITHOUT_DATA >B 2");
        announce(line("", 2), line("A", 6));
        assertBothSee("MENDED");
        for (ApiClient side : List.of(SENDER, RECEIVER)) {
            assertThat(side.get("events?type=despatch.mended").text()).containsOnlyOnce(number);
            assertThat(side.get("notices").expect(200).text()).containsOnlyOnce(number);
        }
    }

    @Test
    void anotherLotThatCameIsMendedByRecordingWhatCame() {
        long wrong = ship(wine.items(0, 1));
        count(wine.code(6), wine.code(7));
        assertBothSee("DIFFERS", "RECEIVING WRONG_LOT A>B 2");
        SENDER.record("corrections", Body.of("submission", wrong));
        assertBothSee("DIFFERS", "RECEIVING GOODS_WITHOUT_DATA >B 2");
        SHOP.expects(wine.items(6, 7));
        assertBothSee("MENDED");
    }

    @Test
    void missingGoodsComeLaterAndExtraOnesGoBack() {
        ship(wine.items(0, 2));
        count(wine.code(0), wine.code(5), Batch.UNKNOWN_CODE);
        assertBothSee(
                "DIFFERS",
                "RECEIVING DATA_WITHOUT_GOODS A> 2",
                "RECEIVING GOODS_WITHOUT_DATA > 1",
                "RECEIVING GOODS_WITHOUT_DATA >A 1");
        String surplus = "despatches/" + despatch(SENDER).getString("id") + "/surplus";
        SENDER.send("DELETE", surplus).expect(404);
        RECEIVER.send("DELETE", surplus).expect(204);
        RECEIVER.record("receipts", wine.items(1, 1).in(TestPartner.REGION));
        assertBothSee("DIFFERS", "RECEIVING DATA_WITHOUT_GOODS A> 1");
        count(wine.code(2));
        assertBothSee("MENDED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"WRITE_OFF", "KEEP"})
    void aPieceThatIsMissingInAReceivedCaseStaysOpenUntilItsReportIsSettled(String decision) {
        SENDER.record("packings", wine.items(0, 5));
        ship(wine.items(0, 5));
        count(wine.ref() + " 0-4");
        assertBothSee("DIFFERS", "RECEIVING DATA_WITHOUT_GOODS A> 1");
        String report = SENDER.list("receipts/reports").stream()
                .filter(one -> one.getString("batch").equals(wine.ref()))
                .findFirst()
                .orElseThrow()
                .getString("report");
        Reply decided = (decision.equals("KEEP") ? RECEIVER : SENDER)
                .post("receipts/reports/decisions", Body.of("report", report).and("decision", decision));
        assertThat(decided.status()).as(decided.text()).isLessThan(300);
        assertBothSee("MENDED");
    }

    @Test
    void aShipmentThatIsTakenBackLeavesItsLinesWithoutGoods() {
        announce(line("A", 2));
        long submission = ship(wine.items(0, 1));
        assertBothSee("SHIPPED");
        SENDER.record("corrections", Body.of("submission", submission));
        assertBothSee("DIFFERS", "SHIPPING DATA_WITHOUT_GOODS A> 2");
        announce();
        assertBothSee("MENDED");
    }

    @Test
    void aFileShipsSeveralDespatchesAndEachIsCountedAlone() {
        String order = "PO-" + wine.ref();
        Reply checked = SENDER.csv(
                        "imports?act=ship",
                        "code,to,订单号,Delivery note",
                        String.join(",", wine.code(0), SHOP.party, order, number),
                        String.join(",", wine.code(1), SHOP.party, order, "X" + wine.ref()),
                        String.join(",", wine.code(2), SHOP.party, "", "8.1E+11"))
                .expect(201);
        assertThat(checked.text()).contains("first in row 4");
        SENDER.record("imports/" + checked.object().getString("id") + "/commits", Body.EMPTY);
        assertThat(RECEIVER.list("despatches?number=" + order))
                .extracting(one -> one.getInt("items"))
                .containsExactly(1, 1);

        Body first = Body.codes(wine.code(0));
        assertThat(RECEIVER.post("receipts/comparisons", first.and("despatch", number))
                        .rows("differences"))
                .isEmpty();
        assertThat(RECEIVER.post("receipts", first.and("count", true).and("despatch", order))
                        .faults())
                .containsExactly("despatch.unknown");
        count(wine.code(0));
        assertBothSee("COUNTED");
    }

    @Test
    void aPartnerShipsUnderAnOrderNumberAlone() {
        SHOP.holds(wine.items(0, 1));
        SHOP.delivers(wine.items(0, 1).and("advice", Body.of("order", number).and("lines", List.of(line("B", 2)))));
        assertBothSee("DIFFERS", "SHIPPING WRONG_LOT B>A 2");
    }

    @Test
    void aFaultyAdviceShipsNothingAndOthersLearnNothing() {
        Body goods = wine.items(0, 0).and("to", SHOP.party);
        assertThat(SENDER.post("shipments", goods.and("advice", advice.and("lines", List.of(line("A", 0)))))
                        .faults())
                .containsExactly("despatch.line-form");
        assertThat(SENDER.post("shipments", goods.and("advice", Body.of("order", "7".repeat(201))))
                        .faults())
                .containsExactly("despatch.number-length");
        ship(goods);
        count(wine.code(0), wine.ref() + " 6-8");
        assertBothSee("DIFFERS", "RECEIVING GOODS_WITHOUT_DATA > 3");

        ApiClient other = BRAND.newPartner("Uninvolved").distributor;
        other.get("despatches/" + despatch(SENDER).getString("id")).expect(404);
        assertThat(other.post("despatches", Body.of("to", SHOP.party).and("advice", advice))
                        .faults())
                .containsExactly("partners.not-for-shipping");
    }

    private Body line(String lot, int quantity) {
        return Body.of("gtin", wine.gtin()).and("lot", lot).and("quantity", quantity);
    }

    private void announce(Body... lines) {
        SENDER.post("despatches", Body.of("to", SHOP.party).and("advice", advice.and("lines", List.of(lines))))
                .expect(200);
    }

    private long ship(Body goods) {
        return SENDER.record("shipments", goods.and("to", SHOP.party).and("advice", advice))
                .getJsonArray("submissions")
                .getInt(0);
    }

    private void count(String... codes) {
        Reply reply = RECEIVER.post(
                "receipts",
                Body.codes(codes).and("count", true).and("despatch", number).in(TestPartner.REGION));
        assertThat(reply.status()).as(reply.text()).isIn(200, 202);
    }

    private JsonObject despatch(ApiClient side) {
        return side.list("despatches?number=" + URLEncoder.encode(number, StandardCharsets.UTF_8))
                .getFirst();
    }

    private void assertBothSee(String state, String... differences) {
        TestApplication.running().settle();
        for (ApiClient side : List.of(SENDER, RECEIVER)) {
            JsonObject despatch = despatch(side);
            assertThat(Reply.rows(despatch, "differences"))
                    .extracting(one -> "%s %s %s>%s %s"
                            .formatted(
                                    one.getString("stage"),
                                    one.getString("kind"),
                                    one.getString("expectedLot"),
                                    one.getString("foundLot"),
                                    one.getInt("items")))
                    .containsExactly(differences);
            assertThat(despatch.getString("state")).isEqualTo(state);
        }
        List<Despatch> toMend = BRAND.organisation.as(
                Role.BRAND_ADMIN,
                () -> TestApplication.running().the(DespatchQueries.class).differing(DespatchQueries.ROWS_MAX));
        String id = despatch(SENDER).getString("id");
        assertThat(toMend.stream().anyMatch(one -> one.id().equals(id)))
                .as("it is among those to mend")
                .isEqualTo(differences.length > 0);
    }
}
