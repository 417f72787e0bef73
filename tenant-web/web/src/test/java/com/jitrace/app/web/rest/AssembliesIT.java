package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cars are built from wheels and counted screws: the bill of material, refusals, rework, traces in both directions, and a recall by lot. */
@Tag("deep-rest")
class AssembliesIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final ApiClient MAKER = BRAND.admin;

    /** Wheels 0 to 19 are of one lot, and wheel 39 is not released. */
    private final Batch wheels = BRAND.issued(BRAND.product("Wheel"), 40);

    private final Batch cars = BRAND.released(BRAND.product("Car"), 4);
    private final String screw = BRAND.product("Screw");
    private final String wheelLot = "W-" + wheels.ref();
    private final String screwLot = "S-" + cars.ref();

    @BeforeEach
    void stockWheelsAndThirtyScrews() {
        MAKER.post("releases", wheels.items(0, 19).and("lot", wheelLot).in("DE-HH"))
                .expect(202);
        MAKER.post("releases", wheels.items(20, 38).in("DE-HH")).expect(202);
        MAKER.record("assemblies/stock", screws("IN", 30).in("DE-HH"));
    }

    @Test
    void aBenchIsHeldAgainstTheBillBeforeAnythingIsSent() {
        assertThat(refusals(whole(0, 0, 4))).containsExactly("assembly.no-bill");
        saveBill();
        Body circle = Body.of("lines", List.of(line(cars.product(), 1, "PIECE")));
        assertThat(MAKER.post("assemblies/bills/" + wheels.product(), circle).faults())
                .containsExactly("assembly.bill-circle");
        Body tooMany = Body.of("lines", List.of(line(screw, 1_000_001, "LOT")));
        assertThat(MAKER.post("assemblies/bills/" + cars.product(), tooMany).problem(400))
                .isEqualTo("FIELD_FORM");
        Body heap = onlyWheels(0, 0, 4)
                .and("counted", List.of(Body.of("lot", screwLot).and("quantity", 1_000_001)));
        assertThat(MAKER.post("assemblies", heap).problem(400)).isEqualTo("FIELD_FORM");
        assertThat(refusals(whole(0, 0, 3))).containsExactly("assembly.missing");
        assertThat(refusals(whole(0, 0, 5))).containsExactly("assembly.surplus");
        assertThat(refusals(whole(0, 36, 4))).contains("assembly.not-commissioned");
        Reply compared = compare(whole(0, 0, 4));
        assertThat(compared.object().getBoolean("complete")).isTrue();
        assertThat(compared.rows("troubles")).isEmpty();
    }

    @Test
    void partsAreBuiltInAndTheWayGoesBackAndForth() {
        buildThreeCars();

        assertThat(wheels.verdict(0).getString("headline")).isEqualTo("Part of Car.");
        assertThat(trace("back", cars.code(0)).stream().skip(1))
                .extracting(node ->
                        node.getString("items", "counted") + " " + node.getString("lot") + " ×" + node.getInt("count"))
                .containsExactly(wheels.ref() + "/0-3 " + wheelLot + " ×4", "counted " + screwLot + " ×8");
        assertThat(trace("forward", wheelLot))
                .extracting(node -> node.getString("items", ""))
                .contains(cars.ref() + "/0", cars.ref() + "/1")
                .doesNotContain(cars.ref() + "/2");
        JsonObject ofWheels = MAKER.read("trace/reach?of=" + wheelLot);
        assertThat(ofWheels.getInt("parts")).isEqualTo(20);
        assertThat(ofWheels.getInt("items")).isEqualTo(2);
        JsonObject ofScrews = MAKER.read("trace/reach?of=" + screwLot);
        assertThat(ofScrews.getInt("items")).isEqualTo(3);
        assertThat(ofScrews.getJsonObject("stock").values()).hasToString("[6]");
    }

    @Test
    void whatDoesNotBalanceIsRefusedOnTheBenchAndByTheChain() {
        buildThreeCars();
        assertThat(refusals(whole(3, 24, 4))).as("6 screws are left").contains("assembly.stock");
        assertThat(refusals(onlyWheels(3, 0, 4))).as("in another car").contains("assembly.consumed");
        MAKER.record("assemblies/scraps", Body.codes(wheels.code(30)));
        assertThat(refusals(onlyWheels(3, 30, 4))).contains("assembly.scrapped");
        assertRefusedByTheChain(MAKER, MAKER.post("assemblies/stock", screws("OUT", 7)), "STOCK");
        assertRefusedByTheChain(MAKER, MAKER.post("assemblies/removals", removal(2, 0)), "STATE");
    }

    @Test
    void theGateTakesTheCodeOfABuiltInPartForAPossibleCopy() {
        buildThreeCars();
        TestGate gate = TestGate.open(BRAND, wheels.product());
        TestGate.assertDecision(gate.scan(wheels.code(5)), "REJECT", "ALREADY_RECEIVED");
    }

    @Test
    void aPartTakenOutIsInStockAgainAndItsTimeInsideIsKept() {
        buildThreeCars();
        MAKER.record("assemblies/removals", removal(1, 5));
        assertThat(refusals(onlyWheels(1, 6, 1))).contains("assembly.consumed");
        MAKER.record("assemblies", onlyWheels(1, 24, 1));
        assertThat(trace("back", cars.ref() + "/1").stream().skip(1))
                .filteredOn(node -> node.containsKey("items"))
                .extracting(node -> node.getString("items").replace(wheels.ref() + "/", "")
                        + (node.getBoolean("together") ? " in" : " out"))
                .containsExactly("4 in", "5 out", "6-7 in", "24 in");
        assertThat(compare(onlyWheels(3, 5, 1)).rows("troubles")).isEmpty();
    }

    @Test
    void whoHasTheProductSeesThatSomethingIsInItAndNotWhat() {
        buildThreeCars();
        TestPartner workshop = BRAND.partner();
        workshop.holds(Body.codes(cars.code(2)));
        Reply back = workshop.distributor.get("trace/back?of=" + cars.code(2)).expect(200);
        assertThat(back.rows("nodes").stream().skip(1)).hasSize(2).allMatch(node -> node.getBoolean("sealed"));
        assertThat(back.text()).doesNotContain(wheels.ref()).doesNotContain(screwLot);
        for (String untold : List.of(wheels.code(0), wheels.ref(), wheelLot, wheels.ref() + "/0")) {
            workshop.distributor.get("trace/forward?of=" + untold).expect(404);
        }
    }

    @Test
    void anItemMadeAtTheBenchLeavesOnlyAfterItsFinalCheck() {
        saveBill();
        String car = BRAND.issued(cars.product(), 1).code(0);
        Body made = Body.codes(car);
        Body shipment = made.and("to", BRAND.partner().party);
        assertThat(BRAND.clerk.post("final-checks", made).faults()).containsExactly("assembly.check-not-built");
        MAKER.record("assemblies", whole(0, 0, 4).and("item", car));
        MAKER.post("shipments", shipment).expect(422);

        BRAND.clerk.post("final-checks", made.and("words", "runs")).expect(204);

        MAKER.record("shipments", shipment);
    }

    @Test
    void whatIsHeldBackIsNotBuiltIn() {
        saveBill();
        MAKER.post("holds", wheels.items(32, 33).and("reason", "cracks")).expect(200);
        assertThat(refusals(onlyWheels(3, 31, 4))).containsExactly("assembly.on-hold");
        assertThat(compare(onlyWheels(3, 34, 4)).rows("troubles")).isEmpty();
    }

    @Test
    void aLotAtFaultRecallsEveryCarThatHasAWheelOfIt() {
        buildThreeCars();
        assertThat(cars.state(0)).isNotEqualTo("RECALLED");
        Body recall = Body.of("of", wheelLot).and("reason", "cracks").and("remedy", "bring it back");
        JsonObject asked = MAKER.post("recalls/contents", recall).expect(202).object();
        assertThat(asked.getInt("items")).as("20 wheels and 2 cars").isEqualTo(22);
        asked.getJsonArray("approvals").getValuesAs(JsonString::getString).forEach(BRAND::approve);
        assertThat(List.of(cars.state(0), cars.state(1))).containsOnly("RECALLED");
        assertThat(cars.state(2)).as("wheels of another lot").isNotEqualTo("RECALLED");
        assertThat(refusals(onlyWheels(3, 8, 4))).contains("assembly.recalled");
    }

    @Test
    void theReadModelOfPartsIsTheSameWhenItIsRebuilt() {
        buildThreeCars();
        MAKER.record("assemblies/removals", removal(1, 5));
        MAKER.record("assemblies/scraps", Body.codes(wheels.code(5)));
        BRAND.assertRebuildsTheSame();
    }

    /** The request was accepted, and its submission ends with this reason and with advice in each language. */
    static void assertRefusedByTheChain(ApiClient who, Reply accepted, String reason) {
        JsonObject outcome = who.outcomes(accepted.expect(202)).getFirst();
        assertThat(outcome.getString("state")).as(outcome.toString()).isEqualTo("REFUSED");
        assertThat(outcome.getString("reason")).isEqualTo(reason);
        assertThat(outcome.getString("advice")).matches("[A-Z][ -~]+\\.").doesNotContain(reason);
        assertThat(who.read("submissions/" + outcome.get("id") + "?lang=zh-CN").getString("advice"))
                .endsWith("。");
    }

    private void saveBill() {
        List<Body> lines = List.of(line(wheels.product(), 4, "PIECE"), line(screw, 8, "LOT"));
        MAKER.post("assemblies/bills/" + cars.product(), Body.of("lines", lines))
                .expect(201);
    }

    private static Body line(String part, int quantity, String tracing) {
        return Body.of("part", part).and("quantity", quantity).and("tracing", tracing);
    }

    /** Cars 0 and 1 get wheels of the lot, car 2 others. */
    private void buildThreeCars() {
        saveBill();
        MAKER.record("assemblies", whole(0, 0, 4));
        MAKER.record("assemblies", whole(1, 4, 4));
        MAKER.record("assemblies", whole(2, 20, 4));
    }

    /** A car with some wheels and its eight screws. */
    private Body whole(int car, int firstWheel, int count) {
        return bench(car, firstWheel, count)
                .and("counted", List.of(Body.of("lot", screwLot).and("quantity", 8)));
    }

    private Body onlyWheels(int car, int firstWheel, int count) {
        return bench(car, firstWheel, count).and("whole", false);
    }

    private Body bench(int car, int firstWheel, int count) {
        return Body.of("item", cars.code(car))
                .and("parts", wheels.codes().subList(firstWheel, firstWheel + count))
                .in("DE-HH");
    }

    private Body removal(int car, int wheel) {
        return Body.of("item", cars.code(car)).and("parts", List.of(wheels.code(wheel)));
    }

    private Body screws(String flow, int quantity) {
        return Body.of("flow", flow)
                .and("quantity", quantity)
                .and("product", screw)
                .and("label", screwLot);
    }

    /** A comparison takes no place. */
    private static Reply compare(Body bench) {
        Body withoutPlace =
                new Body(Json.createObjectBuilder(bench.json()).remove("region").build());
        return MAKER.post("assemblies/comparisons", withoutPlace).expect(200);
    }

    private static List<String> refusals(Body bench) {
        return MAKER.post("assemblies", bench).faults();
    }

    private static List<JsonObject> trace(String way, String of) {
        return MAKER.get("trace/" + way + "?of=" + of).expect(200).rows("nodes");
    }
}
