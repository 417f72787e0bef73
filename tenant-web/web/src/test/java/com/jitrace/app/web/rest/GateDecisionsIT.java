package com.jitrace.app.web.rest;

import static com.jitrace.app.web.rest.TestGate.assertDecision;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.signing.PublicKey;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the receiving gate decides about single parts, and how people overrule it. */
class GateDecisionsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner SUPPLIER = BRAND.partner();

    /** Parts 0 to 9 are on their way to the gate, the supplier keeps 10, and 11 and 12 are not released. */
    private final Batch parts = BRAND.issued(BRAND.product("Bolt"), 13);

    private final TestGate gate = TestGate.open(BRAND, parts.product());

    @BeforeEach
    void deliver() {
        BRAND.admin.record("releases", parts.items(0, 10).in("DE-BY"));
        SUPPLIER.holds(parts.items(0, 10));
        SUPPLIER.delivers(parts.items(0, 9));
    }

    @Test
    void anExpectedPartIsAcceptedAndInWhenTheChainHasIt() {
        JsonObject accepted = scan(0);
        assertDecision(accepted, "ACCEPT");
        assertDecision(scan(0), "REJECT", "ALREADY_RECEIVED");
        assertThat(gate.standing(accepted)).isEqualTo("WAITING");
        APPLICATION.settleAndPublish();
        assertThat(gate.standing(accepted)).isEqualTo("FINAL");
        assertThat(parts.acts(0)).containsSubsequence("release", "ship", "receive", "ship", "receive");
        assertDecision(scan(0), "REJECT", "ALREADY_RECEIVED");
    }

    @Test
    void aScanThatIsSentTwiceIsDecidedOnce() {
        String link = APPLICATION.the(BaseUrl.class).digitalLink(parts.gtin(), parts.code(1));
        Body scan = Body.of("id", "5f0c9d5e-0000-4000-8000-000000000001").and("code", link);
        JsonObject first = gate.scan(BRAND.clerk, scan);
        JsonObject again = gate.scan(BRAND.clerk, scan);
        assertDecision(first, "ACCEPT");
        assertThat(again.getString("id")).isEqualTo(first.getString("id"));
        assertThat(again.getBoolean("again")).isTrue();
    }

    @Test
    void aPartThatIsNotExpectedIsRejectedWithItsReason() {
        assertDecision(gate.scan(""), "REJECT", "NO_CODE");
        assertDecision(gate.scan(parts.mistyped(2)), "REJECT", "MISTYPED");
        assertDecision(gate.scan(Batch.UNKNOWN_CODE), "REJECT", "UNKNOWN");
        assertDecision(scan(10), "REJECT", "NOT_ADDRESSED");
        BRAND.admin.record("batches/" + parts.ref() + "/cancellations", Body.range(11, 11));
        assertDecision(scan(11), "REJECT", "CANCELLED", "NOT_AUTHORISED");
        assertDecision(scan(12), "REJECT", "NOT_AUTHORISED", "NOT_ADDRESSED");

        Batch nuts = BRAND.released(BRAND.product("Nut"), 1);
        SUPPLIER.holds(nuts.all());
        SUPPLIER.delivers(nuts.all());
        assertDecision(gate.scan(nuts.code(0)), "REJECT", "WRONG_PART");
        TestGate.open(BRAND, nuts.product());
        assertDecision(gate.scan(nuts.code(0)), "REJECT", "WRONG_PLACE");
    }

    @Test
    void theSampleIsMeasuredAndAnotherPartCannotStandInForTheSpecifiedOne() {
        BRAND.admin.post("parts/" + parts.product(), """
                {"tracing": "PIECE", "characteristics": [
                  {"name": "length", "nominal": "10.0", "lower": "-0.05", "upper": "0.1", "unit": "mm"},
                  {"name": "material", "words": "1.4301"}]}""").expect(200);
        TestGate measuring = TestGate.open(
                BRAND, parts.product(), Body.of("sampling", "FIRST").and("n", 3));
        JsonObject asked = measuring.scan(parts.code(0));
        assertThat(asked.getString("decision")).isEqualTo("MEASURE");
        assertThat(Reply.rows(asked, "measure").getFirst().getString("target")).isEqualTo("10.0 -0.05 +0.1");
        assertDecision(measured(measuring, 0, "10.04", "1.4301"), "ACCEPT");
        assertDecision(measured(measuring, 3, "10.0", "1.4301"), "ACCEPT");
        assertDecision(measured(measuring, 4, "10.0", "1.4301"), "ACCEPT");
        assertDecision(measuring.scan(parts.code(5)), "ACCEPT");
        assertDecision(measured(gate, 1, "10.2", "1.4301"), "QUARANTINE", "OUT_OF_TOLERANCE");
        assertDecision(measured(gate, 2, "10.0", "plastic"), "REJECT", "SPECIFICATION_DIFFERS");
        assertDecision(measuring.scan(parts.code(1)), "QUARANTINE", "OUT_OF_TOLERANCE");
        assertDecision(scan(6), "ACCEPT");
    }

    @Test
    void aValueThatCannotBeReadDecidesNothingAndADecimalCommaIsRead() {
        BRAND.admin.post("parts/" + parts.product(), """
                {"tracing": "PIECE", "characteristics": [
                  {"name": "length", "nominal": "10.0", "lower": "-0.05", "upper": "0.1", "unit": "mm"},
                  {"name": "material", "words": "1.4301"}]}""").expect(200);
        JsonObject asked = measured(gate, 0, "10 kg", "1.4301");
        assertThat(asked.getString("decision")).isEqualTo("MEASURE");
        assertThat(Reply.rows(asked, "measure").getFirst().getString("unreadable"))
                .contains("kg", "mm");
        assertThat(BRAND.clerk.list(gate.scans())).isEmpty();

        assertDecision(measured(gate, 0, "10,04", "1.4301"), "ACCEPT");
        assertDecision(measured(gate, 1, "1.02 cm", "1.4301"), "QUARANTINE", "OUT_OF_TOLERANCE");
        assertThat(BRAND.clerk.list(gate.scans()).toString()).contains("10.04", "10.2");
    }

    @Test
    void aGateIsChangedClosedAndReopenedWithItsHistory() {
        String at = "gates/" + gate.id();
        assertDecision(scan(0), "ACCEPT");
        BRAND.admin.post(at + "/reopenings", Body.EMPTY).expect(404);
        BRAND.admin.post(at + "/closings", Body.EMPTY).expect(204);
        BRAND.clerk.post(gate.scans(), Body.of("code", parts.code(1))).expect(404);
        Body renamed = Body.of("name", "Dock 2").in("DE-BW").and("products", List.of(BRAND.product("Washer")));
        BRAND.admin.post(at, renamed).expect(204);
        assertThat(BRAND.admin.list("gates"))
                .extracting(one -> one.getString("id"))
                .doesNotContain(gate.id());
        assertThat(BRAND.admin.list("gates?closed=true"))
                .filteredOn(one -> one.getString("id").equals(gate.id()))
                .extracting(
                        one -> one.getString("name") + " " + one.getBoolean("closed") + " " + one.getInt("decisions"))
                .containsExactly("Dock 2 true 1");

        BRAND.admin.post(at + "/reopenings", Body.EMPTY).expect(204);
        assertDecision(scan(1), "REJECT", "WRONG_PART");
        BRAND.admin
                .post(at, Body.of("name", "Dock 2").in("DE-BW").and("products", List.of(parts.product())))
                .expect(204);
        assertDecision(scan(1), "ACCEPT");
        assertThat(BRAND.clerk.list(gate.scans()))
                .extracting(one -> one.getInt("place"))
                .containsExactly(3, 2, 1);
    }

    @Test
    void aFailedPartStaysOutWhenItsGatesAreClosed() {
        BRAND.admin.post("parts/" + parts.product(), """
                {"tracing": "PIECE", "characteristics": [
                  {"name": "length", "nominal": "10.0", "lower": "-0.05", "upper": "0.1", "unit": "mm"},
                  {"name": "material", "words": "1.4301"}]}""").expect(200);
        String unit =
                SUPPLIER.distributor.record("packings", parts.items(10, 10)).getString("unit");
        SUPPLIER.delivers(Body.of("unit", unit));
        assertDecision(measured(gate, 1, "10.2", "1.4301"), "QUARANTINE", "OUT_OF_TOLERANCE");
        assertDecision(measured(gate, 10, "10.0", "plastic"), "REJECT", "IN_UNIT", "SPECIFICATION_DIFFERS");
        APPLICATION.settleAndPublish();
        BRAND.admin.post("gates/" + gate.id() + "/closings", Body.EMPTY).expect(204);

        Body byCode = Body.codes(parts.code(1));
        for (Body receipt : List.of(byCode, byCode.and("count", true), parts.items(0, 2), Body.of("unit", unit))) {
            assertThat(BRAND.admin.post("receipts", receipt.in("DE-BY")).faults())
                    .containsExactly("capture.failed-at-gate");
        }
        assertThat(DryRun.of(BRAND.admin, "receive", "code,region", parts.code(0) + ",DE-BY", parts.code(1) + ",DE-BY")
                        .faults())
                .containsExactly("2 FAILED_AT_GATE");
        BRAND.admin.record("receipts", parts.items(2, 9).in("DE-BY"));

        TestBrand.decide(
                        BRAND.admin,
                        approval(TestGate.open(BRAND, parts.product()).scan(parts.code(1))))
                .expect(200);
        APPLICATION.settleAndPublish();
        assertThat(parts.acts(1)).endsWith("receive");
    }

    @Test
    void aSecondPersonLetsInWhatPeopleCanAnswerForAndNothingElse() {
        hold(6);
        JsonObject refused = scan(6);
        String asked = approval(refused);
        assertThat(TestBrand.decide(BRAND.clerk, asked).status()).isIn(403, 404);
        TestBrand.decide(BRAND.admin, asked).expect(200);
        JsonObject letIn = BRAND.admin.list(gate.scans() + "?rows=1").getFirst();
        assertDecision(letIn, "ACCEPT");
        assertThat(letIn.getString("overrules")).isEqualTo(refused.getString("id"));
        assertThat(letIn.getString("words")).isEqualTo("looked at it");
        APPLICATION.settle();
        assertThat(gate.standing(letIn)).isEqualTo("FINAL");

        hold(7);
        String ownScan = approval(gate.scan(BRAND.admin, Body.of("code", parts.code(7))));
        assertThat(TestBrand.decide(BRAND.admin, ownScan).text()).contains("receiving.override-own");
        TestBrand.decide(BRAND.secondAdmin, ownScan).expect(200);

        recall(5);
        for (JsonObject beyondPeople : List.of(gate.scan(Batch.UNKNOWN_CODE), scan(10), scan(5))) {
            gate.askToOverride(beyondPeople).expect(422);
        }
    }

    @Test
    void theSnapshotIsSignedAndNamesNoCode() {
        JsonObject taken = BRAND.clerk.read("gates/" + gate.id() + "/snapshot");
        String content = taken.getString("content");
        byte[] signed = ("jitrace/v1/gate-snapshot\n" + content).getBytes(StandardCharsets.UTF_8);
        PublicKey key =
                PublicKey.of(HexFormat.of().parseHex(taken.getString("key"))).orElseThrow();
        byte[] signature = HexFormat.of().parseHex(taken.getString("signature"));
        assertThat(key.verifies(signed, signature)).isTrue();
        signed[signed.length - 2] ^= 1;
        assertThat(key.verifies(signed, signature)).isFalse();
        JsonObject snapshot = JsonFactory.read(content);
        assertThat(snapshot.getJsonNumber("until").longValue()
                        - snapshot.getJsonNumber("made").longValue())
                .isEqualTo(60_000);
        assertThat(snapshot.getJsonArray("parts")).hasSizeGreaterThanOrEqualTo(10);
        assertThat(content).doesNotContain(parts.codes());
    }

    private JsonObject scan(int index) {
        return gate.scan(parts.code(index));
    }

    private JsonObject measured(TestGate at, int index, String length, String material) {
        List<Body> values = List.of(
                Body.of("name", "length").and("value", length).and("unit", "mm"),
                Body.of("name", "material").and("value", material));
        return at.scan(BRAND.clerk, Body.of("code", parts.code(index)).and("measured", values));
    }

    private void hold(int index) {
        BRAND.clerk
                .post("holds", parts.items(index, index).and("reason", "scratches"))
                .expect(200);
    }

    private void recall(int index) {
        BRAND.approved(
                "recalls", parts.items(index, index).and("reason", "brittle").and("remedy", "send it back"));
    }

    private String approval(JsonObject refused) {
        return gate.askToOverride(refused).expect(202).object().getString("approval");
    }
}
