package com.jitrace.app.web.rest;

import static com.jitrace.app.web.rest.TestGate.assertDecision;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Receiving by the lot: one label and one scan for a box, its sample, and the stop of a lot that fails. */
@Tag("deep-rest")
class GateLotsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final String GOOD = "12.1";
    private static final String BAD = "14";

    private final TestFoundry supplier = TestFoundry.listed(BRAND, false, "LOT");
    private final TestGate gate = TestGate.open(BRAND, supplier.part());

    @Test
    void aBoxHasOneLabelAndComesInWithOneScanAndItsSample() throws IOException {
        plan(Body.of("sampleSize", 2)).expect(204);
        String sheet = enter("A1,30,12", "A2,20,12");
        try (PDDocument labels = Loader.loadPDF(BRAND.clerk
                .get("supplier-sheets/" + sheet + "/labels")
                .expect(200)
                .bytes())) {
            assertThat(new PDFTextStripper().getText(labels))
                    .containsSubsequence(sheet + "-001", "LOT A1", "QTY 30", sheet + "-002", "QTY 20")
                    .doesNotContain("no. 1");
        }

        JsonObject asked = gate.scan(sheet + "-001");
        assertDecision(asked, "QUARANTINE", "SAMPLE_IN_UNIT");
        assertThat(Reply.rows(asked, "measure"))
                .extracting(one -> one.getString("name"))
                .containsExactly("wall");
        assertThat(measure(sheet + "-001", "thick").getString("decision"))
                .as("an unreadable value is no sample")
                .isEqualTo("MEASURE");
        assertThat(measure(sheet + "-001", GOOD).getInt("toMeasure")).isEqualTo(1);
        JsonObject accepted = measure(sheet + "-001", GOOD);
        assertDecision(accepted, "ACCEPT");
        APPLICATION.settleAndPublish();
        assertThat(gate.standing(accepted) + " " + accepted.getInt("parts")).isEqualTo("FINAL 30");
        assertDecision(gate.scan("A1"), "REJECT", "ALREADY_RECEIVED");
        assertDecision(gate.scan("A2"), "QUARANTINE", "SAMPLE_IN_UNIT");
    }

    @Test
    void aBoxComesInWithoutTheFailuresThatItsPlanAllows() {
        plan(Body.of("sampleSize", 3).and("acceptanceNumber", 1)).expect(204);
        enter("B1,30,12");
        assertThat(measure("B1", BAD).getInt("toMeasure")).isEqualTo(2);
        measure("B1", GOOD);
        assertDecision(measure("B1", GOOD), "ACCEPT");
        APPLICATION.settleAndPublish();
        assertThat(lying()).extracting(one -> one.getInt("parts")).containsExactly(1);
        assertThat(build(
                                pack(30),
                                Body.of("counted", List.of(Body.of("lot", "B1").and("quantity", 30))))
                        .faults())
                .contains("assembly.lot-short");
        build(pack(29), Body.of("counted", List.of(Body.of("lot", "B1")))).expect(202);
    }

    @Test
    void oneFailureTooManyStopsTheWholeLotUntilAnAdministratorReleasesIt() {
        plan(Body.of("sampleSize", 5).and("acceptanceNumber", 1)).expect(204);
        String early = enterBox("K1", "C1", 2);
        String box = enterBox("K2", "C1", 40);
        measure(early, GOOD);
        assertDecision(measure(early, GOOD), "ACCEPT");
        measure(box, BAD);
        JsonObject stopped = measure(box, BAD);
        assertDecision(stopped, "QUARANTINE", "ON_HOLD", "OUT_OF_TOLERANCE");
        assertThat(stopped.getJsonObject("sample").getString("text"))
                .contains("Lot C1: 4 of 5", "whole lot is stopped");
        assertThat(stopped).doesNotContainKey("measure");
        String later = enterBox("K3", "C1", 10);
        assertDecision(gate.scan(later), "QUARANTINE", "ON_HOLD");
        assertDecision(gate.scan("C1"), "QUARANTINE", "SEVERAL_BOXES");
        assertThat(BRAND.clerk
                        .post("quarantined-goods/openings", Body.of("unit", stopped.getString("unit")))
                        .faults())
                .containsExactly("receiving.open-lot");
        String pack = pack(2);
        assertThat(build(pack, Body.of("parts", List.of(early))).faults())
                .as("what had passed")
                .contains("assembly.lot-blocked");

        List<JsonObject> holds = holdsOn(early, box, later);
        assertThat(holds).hasSize(3);
        BRAND.admin
                .post("holds/" + holds.getFirst().getString("id") + "/lifts", Body.EMPTY)
                .expect(204);
        assertThat(holdsOn(early, box, later)).isEmpty();
        assertDecision(gate.scan("K3"), "ACCEPT");
        assertDecision(gate.scan(box), "ACCEPT");
        APPLICATION.settleAndPublish();
        assertThat(lying()).as("the failed samples").hasSize(2);
        build(pack, Body.of("parts", List.of(early))).expect(202);
    }

    @Test
    void aFailureAmongAGatesFirstPartsOfALotHoldsThoseThatPassed() {
        TestFoundry gears = TestFoundry.listed(BRAND, true, "PIECE");
        TestGate measuring =
                TestGate.open(BRAND, gears.part(), Body.of("sampling", "FIRST").and("n", 2));
        String sheet = gears.enter("GEAR7001,H1,12,", "GEAR7002,H1,12,", "GEAR7003,H1,12,", "GEAR7004,H2,12,")
                .getJsonArray("ids")
                .getString(0);
        assertDecision(measuring.scan(BRAND.clerk, measured("GEAR7001", GOOD)), "ACCEPT");
        assertDecision(
                measuring.scan(BRAND.clerk, measured("GEAR7002", BAD)), "QUARANTINE", "ON_HOLD", "OUT_OF_TOLERANCE");
        assertDecision(measuring.scan("GEAR7003"), "QUARANTINE", "ON_HOLD");
        assertThat(measuring.scan("GEAR7004").getString("decision")).isEqualTo("MEASURE");
        assertThat(holdsOn(sheet))
                .extracting(hold -> hold.getInt("first") + "-" + hold.getInt("last"))
                .containsExactly("0-2");
    }

    @Test
    void theSampleFollowsTheLotsSizeAndAPlanNeedsSomethingToMeasure() {
        plan(Body.of("aql", "2.5")).expect(204);
        enter("D1,15,12", "D2,60,12");
        assertThat(List.of("D1", "D2"))
                .extracting(lot -> gate.scan(lot).getInt("toMeasure"))
                .containsExactly(5, 20);
        assertThat(BRAND.clerk.list("sampling-plans"))
                .contains(Body.of("product", supplier.part())
                        .and("level", "II")
                        .and("aql", "2.5")
                        .json());
        plan(Body.of("aql", "3")).expect(400);
        plan(Body.of("sampleSize", 2).and("acceptanceNumber", 2)).expect(400);
        BRAND.admin.send("DELETE", "sampling-plans/" + supplier.part()).expect(204);
        assertDecision(gate.scan("D1"), "ACCEPT");
        BRAND.admin
                .post("parts/" + supplier.part(), Body.of("tracing", "LOT").and("characteristics", List.of()))
                .expect(200);
        assertThat(plan(Body.of("sampleSize", 2)).faults()).containsExactly("receiving.plan.NOTHING_TO_MEASURE");
    }

    @Test
    void aBoxThatWasSentBackComesAgainAndASecondPersonLetsItInAsAWhole() {
        plan(Body.of("sampleSize", 1)).expect(204);
        enter("E1,30,12");
        String unit = measure("E1", BAD).getString("unit");
        BRAND.clerk
                .post("part-returns", Body.of("goods", unit).and("words", "failed"))
                .expect(200);
        APPLICATION.settleAndPublish();
        assertThat(lying()).isEmpty();
        supplier.send("lot,quantity,wall", "E1,30,12").expect(200);
        APPLICATION.settleAndPublish();
        JsonObject again = gate.scan("E1");
        assertDecision(again, "QUARANTINE", "ON_HOLD", "OUT_OF_TOLERANCE");

        TestBrand.decide(
                        BRAND.admin,
                        gate.askToOverride(again).expect(202).object().getString("approval"))
                .expect(200);
        APPLICATION.settleAndPublish();
        assertThat(lying()).isEmpty();
        assertDecision(gate.scan("E1"), "REJECT", "ALREADY_RECEIVED");
    }

    @Test
    void aLotThatWasSentBackOrMistypedPassesANewSample() {
        plan(Body.of("sampleSize", 2)).expect(204);
        String sheet = enter("G1,30,12", "G2,30,12");
        String unit = measure("G1", BAD).getString("unit");
        assertDecision(gate.scan(enterBox("K9", "g1", 5)), "QUARANTINE", "ON_HOLD");
        BRAND.clerk
                .post("part-returns", Body.of("goods", unit).and("words", "failed"))
                .expect(200);
        APPLICATION.settleAndPublish();
        supplier.send("lot,quantity,wall", "G1,30,12").expect(200);
        APPLICATION.settleAndPublish();
        BRAND.admin
                .post("holds/" + holdsOn(sheet).getFirst().getString("id") + "/lifts", Body.EMPTY)
                .expect(204);
        assertThat(gate.scan("G1").getInt("toMeasure")).isEqualTo(2);

        measure("G2", "121");
        BRAND.admin
                .post("holds/" + holdsOn(sheet).getFirst().getString("id") + "/lifts?sampleAgain=true", Body.EMPTY)
                .expect(204);
        assertThat(measure("G2", GOOD).getInt("toMeasure")).isEqualTo(1);
        assertDecision(measure("G2", GOOD), "ACCEPT");
    }

    @Test
    void theBenchTakesWhatTheBillNeedsFromOneBoxAndTheRestFromTheNext() {
        String sheet = enter("F1,10,12", "F2,30,12");
        Stream.of("F1", "F2").forEach(lot -> assertDecision(gate.scan(lot), "ACCEPT"));
        APPLICATION.settleAndPublish();
        build(pack(8), Body.of("parts", List.of(sheet + "-001"))).expect(202);
        String second = pack(8);
        assertThat(build(second, Body.of("parts", List.of(sheet + "-001"))).faults())
                .containsExactly("assembly.missing");
        build(second, Body.of("parts", List.of(sheet + "-001", sheet + "-002"))).expect(202);
        assertThat(build(pack(25), Body.of("parts", List.of(sheet + "-002"))).faults())
                .containsExactly("assembly.missing");
        build(pack(24), Body.of("parts", List.of(sheet + "-002"))).expect(202);
    }

    @Test
    void aStricterPlanStopsALotThatHasTooManyFailuresForIt() {
        plan(Body.of("sampleSize", 5).and("acceptanceNumber", 2)).expect(204);
        enter("G1,30,12");
        assertThat(measure("G1", BAD).getInt("toMeasure")).isEqualTo(4);

        plan(Body.of("sampleSize", 5)).expect(204);

        assertDecision(gate.scan("G1"), "QUARANTINE", "ON_HOLD", "OUT_OF_TOLERANCE");
    }

    @Test
    void aPieceWithoutAnyValueNeitherPassesNorFails() {
        plan(Body.of("sampleSize", 1)).expect(204);
        enter("H1,30,12");

        assertDecision(measure("H1", "-"), "QUARANTINE", "SAMPLE_IN_UNIT");

        Body optional = Body.of("name", "wall")
                .and("nominal", "12")
                .and("lower", "-1")
                .and("upper", "1")
                .and("unit", "mm")
                .and("required", false);
        BRAND.admin
                .post("parts/" + supplier.part(), Body.of("tracing", "LOT").and("characteristics", List.of(optional)))
                .expect(200);
        assertDecision(measure("H1", "n/a"), "QUARANTINE", "SAMPLE_IN_UNIT");
        assertDecision(measure("H1", GOOD), "ACCEPT");
    }

    @Test
    void aLotsNumberThatIsScannedIntoTheFieldOfAValueStopsNothing() {
        plan(Body.of("sampleSize", 1)).expect(204);
        enter("270106,30,12", "270107,30,12");

        assertThat(Reply.rows(measure("270106", "270107"), "measure"))
                .extracting(one -> one.getString("unreadable"))
                .singleElement()
                .asString()
                .contains("number of a lot");

        assertDecision(measure("270106", GOOD), "ACCEPT");
        assertDecision(measure("270107", "270107 mm"), "QUARANTINE", "ON_HOLD", "OUT_OF_TOLERANCE");
    }

    @Test
    void partsThatAreTracedByPieceGetALabelEachAndNoBox() throws IOException {
        TestFoundry gears = TestFoundry.listed(BRAND, false, "PIECE");

        String sheet = entered(gears.send("lot,quantity,wall", "J1,3,12"));

        List<String> codes;
        try (PDDocument labels = Loader.loadPDF(BRAND.clerk
                .get("supplier-sheets/" + sheet + "/labels")
                .expect(200)
                .bytes())) {
            codes = Pattern.compile("\\w{20}")
                    .matcher(new PDFTextStripper().getText(labels))
                    .results()
                    .map(MatchResult::group)
                    .toList();
        }
        assertThat(codes).hasSize(3);
        assertDecision(TestGate.open(BRAND, gears.part()).scan(codes.getLast()), "ACCEPT");
    }

    private Reply plan(Body plan) {
        return BRAND.admin.post("sampling-plans/" + supplier.part(), plan);
    }

    /** Rows of lot, quantity and wall; returns the sheet's batch. */
    private String enter(String... rows) {
        return entered(supplier.send(
                Stream.concat(Stream.of("lot,quantity,wall"), Stream.of(rows)).toArray(String[]::new)));
    }

    /** Returns the number on its label. */
    private String enterBox(String box, String lot, int pieces) {
        return entered(supplier.send("serial,lot,quantity,wall", box + "," + lot + "," + pieces + ",12")) + "-001";
    }

    private static String entered(Reply reply) {
        APPLICATION.settleAndPublish();
        return reply.expect(200).object().getJsonArray("ids").getString(0);
    }

    private JsonObject measure(String label, String wall) {
        return gate.scan(BRAND.clerk, measured(label, wall));
    }

    private static Body measured(String label, String wall) {
        return Body.of("code", label)
                .and(
                        "measured",
                        List.of(Body.of("name", "wall").and("value", wall).and("unit", "mm")));
    }

    private List<JsonObject> lying() {
        return BRAND.clerk.list("quarantined-goods").stream()
                .filter(one -> one.getString("supplier").equals(supplier.name()))
                .toList();
    }

    /** @param labels each begins with its sheet's batch */
    private static List<JsonObject> holdsOn(String... labels) {
        return BRAND.admin.list("holds").stream()
                .filter(hold -> Stream.of(labels).anyMatch(label -> label.startsWith(hold.getString("target"))))
                .toList();
    }

    /** The code of a new item whose bill has so many of the parts. */
    private String pack(int parts) {
        Batch packs = BRAND.released(BRAND.product("Pack"), 1);
        BRAND.admin
                .post(
                        "assemblies/bills/" + packs.product(),
                        Body.of(
                                "lines",
                                List.of(Body.of("part", supplier.part())
                                        .and("quantity", parts)
                                        .and("tracing", "LOT"))))
                .expect(201);
        return packs.code(0);
    }

    private static Reply build(String item, Body parts) {
        Reply reply = BRAND.admin.post("assemblies", parts.and("item", item));
        APPLICATION.settleAndPublish();
        return reply;
    }
}
