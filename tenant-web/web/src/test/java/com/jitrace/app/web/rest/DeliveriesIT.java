package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A receiver counts a delivery, and both sides settle what is missing or damaged. */
class DeliveriesIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner SHOP = BRAND.partner();
    private static final ApiClient SENDER = BRAND.admin;
    private static final ApiClient RECEIVER = SHOP.distributor;
    private static final String DECISIONS = "receipts/reports/decisions";

    private final Batch wine = BRAND.released(BRAND.product("Counted wine"), 12);

    @Test
    void aDeliveryIsCountedAgainstWhatWasToCome() {
        SHOP.expects(wine.items(0, 9));
        List<String> codes = new ArrayList<>(wine.codes().subList(0, 8));
        codes.addAll(List.of(wine.code(11), Batch.UNKNOWN_CODE));
        Reply compared =
                RECEIVER.post("receipts/comparisons", Body.of("codes", codes)).expect(200);
        assertThat(compared.object().getInt("there")).isEqualTo(8);
        Map<String, Integer> kinds = compared.rows("differences").stream()
                .collect(Collectors.toMap(one -> one.getString("kind"), one -> one.getInt("items"), Integer::sum));
        assertThat(kinds).isEqualTo(Map.of("MISSING", 2, "SURPLUS", 1, "UNKNOWN", 1));

        int known = RECEIVER.list("receipts/discrepancies").size();
        List<JsonObject> ofSender = SENDER.list("receipts/discrepancies");
        RECEIVER.record("receipts", counted(Body.of("codes", codes)));
        assertThat(RECEIVER.get("stock").rows("incoming"))
                .filteredOn(lot -> lot.getString("batch").equals(wine.ref()))
                .extracting(lot -> lot.getInt("count"))
                .containsExactly(2);
        assertThat(RECEIVER.list("receipts/discrepancies")).hasSize(known + 3);
        assertThat(SENDER.list("receipts/discrepancies")).isEqualTo(ofSender);
    }

    @Test
    void whatWasMissingOrDamagedComesToAnEndForBothSides() {
        SHOP.expects(wine.all());
        Body delivery = Body.codes(wine.ref() + " 0-7")
                .and("damaged", List.of(wine.code(8)))
                .and("missing", List.of(wine.ref() + " 9-10"));
        JsonObject received = RECEIVER.record("receipts", counted(delivery));
        assertThat(received.getInt("items")).isEqualTo(9);
        assertThat(received.getInt("reported")).isEqualTo(3);
        Body onlyMissing = counted(Body.codes().and("missing", List.of(wine.code(11))));
        assertThat(RECEIVER.post("receipts", onlyMissing).expect(200).object().getInt("reported"))
                .isEqualTo(1);
        assertThat(RECEIVER.post("receipts", onlyMissing).expect(200).object().getInt("reported"))
                .as("said twice, told once")
                .isZero();
        assertBothSee("DAMAGED 8-8 AT_RECEIVER", "MISSING 9-10 ON_THE_WAY", "MISSING 11-11 ON_THE_WAY");

        decide(SENDER, 9, "TAKE_BACK");
        decide(SENDER, 11, "WRITE_OFF");
        decide(SENDER, 8, "ASK_BACK");
        decide(RECEIVER, 8, "SEND_BACK");
        assertThat(reports(SENDER)).contains("DAMAGED 8-8 GOING_BACK");
        decide(SENDER, 8, "TAKE_BACK");
        assertBothSee("DAMAGED 8-8 WITH_SENDER", "MISSING 9-10 WITH_SENDER", "MISSING 11-11 WRITTEN_OFF");

        Reply first = SENDER.get("receipts/reports?limit=1").expect(200);
        Reply second = SENDER.get(first.header("Link").replaceAll("^<|>.*", "")).expect(200);
        assertThat(SENDER.list("receipts/reports"))
                .startsWith(Stream.concat(first.rows().stream(), second.rows().stream())
                        .toArray(JsonObject[]::new));
        assertThat(wine.state(11)).isEqualTo("CANCELLED");
        assertThat(wine.acts(9)).containsExactly("release", "ship", "correct");
        SHOP.expects(Body.codes(wine.code(9)));
        RECEIVER.post(DECISIONS, Body.of("report", "x").and("decision", "KEEP")).expect(404);
    }

    /** According to the record, the receiver has the missing pieces of a received case. It can send them back, and the sender receives them. */
    @Test
    void whatIsMissingInACaseIsGivenBack() {
        String unit = SENDER.record("packings", wine.items(0, 5)).getString("unit");
        SHOP.expects(Body.of("unit", unit));
        JsonObject received =
                RECEIVER.record("receipts", counted(Body.codes(unit).and("missing", List.of(wine.ref() + " 5"))));
        assertThat(received.getInt("items"))
                .as("the record knows the case only")
                .isEqualTo(6);
        assertBothSee("MISSING 5-5 AT_RECEIVER");
        decide(RECEIVER, 5, "SEND_BACK");
        decide(SENDER, 5, "TAKE_BACK");
        assertBothSee("MISSING 5-5 WITH_SENDER");
        assertThat(RECEIVER.read("units/" + unit).getInt("items")).isEqualTo(5);
    }

    @Test
    void allCasesOfALostPalletAreWrittenOffByOneDecision() {
        String first = SENDER.record("packings", wine.items(0, 5)).getString("unit");
        String second = SENDER.record("packings", wine.items(6, 11)).getString("unit");
        String pallet = SENDER.record("packings", Body.of("unit", first)).getString("unit");
        SENDER.record("packings", Body.of("unit", second).and("into", pallet));
        SHOP.expects(Body.of("unit", pallet));

        RECEIVER.post("receipts", counted(Body.codes().and("missing", List.of(pallet))))
                .expect(200);
        assertBothSee("MISSING 0-5 ON_THE_WAY", "MISSING 6-11 ON_THE_WAY");

        decide(SENDER, 0, "WRITE_OFF");
        assertThat(List.of(wine.state(0), wine.state(11))).containsOnly("CANCELLED");
    }

    private static Body counted(Body goods) {
        return goods.and("count", true).in("DE-HH");
    }

    private void assertBothSee(String... reports) {
        assertThat(reports(SENDER)).containsExactlyInAnyOrder(reports);
        assertThat(reports(RECEIVER)).containsExactlyInAnyOrder(reports);
    }

    private List<String> reports(ApiClient side) {
        return lines(side)
                .map(line -> line.getString("kind") + " " + line.getInt("first") + "-" + line.getInt("last") + " "
                        + line.getString("state"))
                .toList();
    }

    private Stream<JsonObject> lines(ApiClient side) {
        return side.list("receipts/reports").stream()
                .filter(line -> line.getString("batch").equals(wine.ref()));
    }

    private void decide(ApiClient side, int item, String decision) {
        JsonObject line = lines(side)
                .filter(one -> one.getInt("first") == item)
                .findFirst()
                .orElseThrow();
        assertThat(line.getJsonArray("decisions").toString())
                .as(line.toString())
                .contains(decision);
        Reply done = side.post(
                        DECISIONS, Body.of("report", line.getString("report")).and("decision", decision))
                .expect(200);
        assertThat(done.object().getString("done")).isEqualTo(decision);
        assertThat(side.outcomes(done))
                .as("only a request to send goods back records nothing")
                .matches(outcomes -> outcomes.isEmpty() == decision.equals("ASK_BACK"))
                .allMatch(outcome -> outcome.getString("state").equals("FINAL"));
    }
}
