package com.jitrace.app.web.rest.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.rest.TestGate;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.OwnerKey;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cell maker, a battery maker and a bike maker, each a brand with codes of its own. */
@Tag("deep-rest")
class BrandToBrandIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand CELLS = TestBrand.fresh("Cells");
    private static final TestBrand BATTERIES = TestBrand.fresh("Batteries");
    private static final TestBrand BIKES = TestBrand.fresh("Bikes");
    private static final Body RECALL = Body.of("reason", "Can catch fire").and("remedy", "Bring it back");

    private final Batch cells = CELLS.issued(CELLS.product("Cell"), 6);
    private final String badLot = "BAD-" + cells.ref();
    private final SupplyLine toBatteries = SupplyLine.approve(CELLS, cells.gtin(), BATTERIES);

    @BeforeEach
    void releaseTwoLots() {
        CELLS.admin.record("releases", cells.items(0, 3).and("lot", badLot));
        CELLS.admin.record("releases", cells.items(4, 5).and("lot", "GOOD"));
    }

    @Test
    void aNoticeOnACellLotLeadsToTheRecallOfExactlyTheAffectedBikes() {
        Batch batteries = toBatteries.wholes(6);
        toBatteries.deliver(cells.codes());
        IntStream.range(0, 6).forEach(at -> toBatteries.buildIn(cells.code(at), batteries.code(at)));
        SupplyLine toScooters = SupplyLine.approve(BATTERIES, batteries.gtin(), TestBrand.fresh("Scooters"));
        SupplyLine toBikes = SupplyLine.approve(BATTERIES, batteries.gtin(), BIKES);
        toScooters.ship(batteries.items(0, 0));
        toBikes.ship(batteries.items(1, 5));
        carryByForwarder();
        BIKES.admin.record("receipts", Body.of("codes", batteries.codes().subList(1, 6)));
        Batch bikes = toBikes.wholes(3);
        Map.of(0, 1, 1, 2, 2, 4).forEach((bike, battery) -> toBikes.buildIn(batteries.code(battery), bikes.code(bike)));
        BIKES.admin.record("sales", bikes.all().in("DE-HH"));
        List<String> hidden = BIKES.hiddenCodes(bikes);
        List<OwnerMailbox> owners = IntStream.range(0, 3)
                .mapToObj(bike -> OwnerMailbox.of(OwnerKey.claimed(bikes.code(bike), hidden.get(bike))))
                .toList();
        ApiClient workshop = workshopWith(batteries.code(3), batteries.code(5));
        swap(workshop, bikes.code(1), batteries.code(2), batteries.code(5));
        swap(workshop, bikes.code(2), batteries.code(4), batteries.code(3));

        String atCells = SupplyLine.notice(CELLS.admin, badLot, "CRITICAL");

        assertThat(toBikes.warned())
                .containsExactlyInAnyOrderElementsOf(batteries.codes().subList(1, 4).stream()
                        .map(toBikes::standIn)
                        .toList())
                .isEqualTo(toBikes.held());
        assertThat(toScooters.warned()).containsExactly(toScooters.standIn(batteries.code(0)));
        assertThat(toBikes.warnings().toString())
                .doesNotContain("Internal words", badLot, cells.ref(), batteries.ref());
        assertThat(CELLS.admin.get(atCells).rows("told"))
                .map(one -> one.getString("manufacturer"))
                .containsExactly(BATTERIES.organisation.name());
        assertThat(workshop.get("notices").text())
                .as("a bad battery is on its way to it")
                .contains("quality.critical-inside");
        assertThat(BATTERIES
                        .admin
                        .post(firstWarning(toBatteries) + "/all-clears", Body.EMPTY)
                        .faults())
                .containsExactly("quality.not-clearable");
        BATTERIES
                .admin
                .post(firstWarning(toBatteries) + "/closings", Body.of("words", "Seen"))
                .expect(200);

        BIKES.admin
                .post(firstWarning(toBikes) + "/recalls", RECALL)
                .expect(200)
                .object()
                .getJsonArray("approvals")
                .getValuesAs(JsonString::getString)
                .forEach(BIKES::approve);
        assertThat(IntStream.range(0, 3).mapToObj(bikes::state)).containsExactly("RECALLED", "SOLD", "RECALLED");
        assertThat(owners)
                .map(owner -> owner.letters().stream()
                        .filter(letter -> letter.contains("Can catch fire"))
                        .count())
                .containsExactly(1L, 0L, 1L);
        assertThat(workshop.get("notices").text()).contains("quality.recalled-inside");
        assertThat(IntStream.range(0, 6)
                        .filter(battery -> page(batteries, battery).contains("Do not use it, and ask the shop")))
                .containsExactly(1, 2, 3);

        CELLS.admin.post(atCells + "/all-clears", Body.EMPTY).expect(204);
        assertThat(toScooters.held()).isEmpty();
        assertThat(bikes.state(0)).isEqualTo("RECALLED");
    }

    @Test
    void aPalletKeepsItsLabelsAndAPartThatWasSentBackIsPutAsideWhenItComesAgain() {
        String box = "340063810000000018";
        String pallet = "340063810000000025";
        CELLS.admin.record("packings", cells.items(0, 2).and("sscc", box));
        CELLS.admin.record("packings", Body.codes(box).and("sscc", pallet));
        TestGate gate = TestGate.open(BATTERIES, toBatteries.part());
        toBatteries.ship(Body.codes(pallet, cells.code(4)).and("advice", Body.of("despatch", "DN-7")));
        assertThat(BATTERIES.admin.get("despatches").text()).contains("DN-7");
        TestGate.assertDecision(gate.scan(box), "QUARANTINE", "IN_UNIT");
        assertThat(gate.scan(cells.code(0)).getJsonObject("onRecord").getString("lot"))
                .isEqualTo(badLot);
        TestGate.assertDecision(gate.scan(pallet), "ACCEPT");
        TestGate.assertDecision(gate.scan(cells.code(5)), "REJECT", "UNKNOWN");
        assertThat(cells.verdict(4).toString())
                .contains("Supplied to a manufacturer")
                .doesNotContain(BATTERIES.organisation.name());
        assertThat(CELLS.admin.post("returns", cells.items(4, 4)).faults()).containsExactly("capture.supplied");

        toBatteries.grant(100).expect(200);
        JsonObject refused = gate.scan(cells.code(4));
        TestGate.assertDecision(refused, "REJECT", "NOT_AUTHORISED");
        assertThat(refused.getJsonObject("onRecord").toString()).contains(CELLS.organisation.name(), "GOOD");
        BATTERIES
                .admin
                .post(
                        "part-returns",
                        Body.of("goods", refused.getString("item")).and("words", "Dented"))
                .expect(200);
        APPLICATION.settleAndPublish();
        CELLS.admin.record("receipts", Body.codes(cells.code(4)));
        assertThat(cells.state(4)).isEqualTo("OPEN");

        toBatteries.grant(100, cells.gtin()).expect(200);
        toBatteries.ship(cells.items(4, 5));
        TestGate.assertDecision(gate.scan(cells.code(4)), "QUARANTINE", "ON_HOLD");
        TestGate.assertDecision(gate.scan(cells.code(5)), "ACCEPT");
    }

    @Test
    void whatTheCustomerCannotTakeIsRefusedAtOnceOrUndone() {
        toBatteries.grant(2, cells.gtin()).expect(200);
        assertThat(toBatteries.send(cells.all()).faults()).containsExactly("supply.over-grant");
        Reply accepted = toBatteries.send(cells.items(0, 1));
        toBatteries.grant(2, BIKES.organisation.gtin(99)).expect(200);
        assertThat(toBatteries.send(cells.items(2, 2)).faults()).containsExactly("supply.not-approved");

        CELLS.admin.certified(accepted);
        assertThat(toBatteries.newest().getString("failure")).contains("has not approved");
        assertThat(cells.acts(0)).containsExactly("release", "sell", "return");
        assertThat(CELLS.admin.get("notices").text()).contains("supply.failed");
    }

    @Test
    void aDistributorsCustomerGetsHoldsWordsAndRecallsAndSendsAClaim() {
        TestPartner dealer = CELLS.partner();
        dealer.holds(cells.all());
        SupplyLine line = SupplyLine.wantedBy(BIKES, cells.gtin(), dealer.organisation, dealer.distributor)
                .accepted()
                .allowedBy(CELLS, cells.gtin());
        line.deliver(cells.codes().subList(3, 5));

        String minor = SupplyLine.notice(CELLS.admin, badLot, "MINOR");
        assertThat(line.warnings()).isEmpty();
        CELLS.admin.post(minor + "/holds", Body.EMPTY).expect(200);
        assertThat(line.warned()).containsExactly(line.standIn(cells.code(3)));
        assertThat(line.held()).isEmpty();
        assertThat(line.send(cells.items(0, 0)).faults()).containsExactly("capture.on-hold");
        assertThat(dealer.distributor.get("notices").text()).contains("quality.held-inside", "quality.passed-through");
        CELLS.admin
                .post(minor + "/warnings", Body.of("words", "The print fades"))
                .expect(204);
        assertThat(line.warnings()).map(one -> one.getString("words")).containsExactly("The print fades");
        assertThat(CELLS.admin.get(minor).text()).doesNotContain(BIKES.organisation.name());

        CELLS.approved("recalls", RECALL.and("batch", cells.ref()));
        assertThat(line.held()).hasSize(2);
        CELLS.approved("recalls/lifts", Body.of("batch", cells.ref()));
        assertThat(line.held()).isEmpty();

        BIKES.admin.post(SupplyLine.notice(BIKES.admin, cells.code(4), "MAJOR") + "/claims", Body.EMPTY);
        assertThat(dealer.supplier.get("claims").text()).contains(cells.ref() + "/4");
    }

    @Test
    void aClaimReachesAMakerWithoutSuppliersAndItsRangeCanBeTraced() {
        Batch batteries = toBatteries.wholes(3);
        toBatteries.deliver(cells.codes().subList(0, 3));
        IntStream.range(0, 3).forEach(at -> toBatteries.buildIn(cells.code(at), batteries.code(at)));
        String range = toBatteries.standIn(cells.code(0)) + "-1";

        BATTERIES.admin.post(SupplyLine.notice(BATTERIES.admin, range, "MAJOR") + "/claims", Body.EMPTY);

        assertThat(CELLS.admin.list("notices").getFirst().toString())
                .contains("quality.claimed", BATTERIES.organisation.name())
                .doesNotContain("Bought part");
        assertThat(BATTERIES
                        .admin
                        .get("trace/affected?of=" + range)
                        .expect(200)
                        .text()
                        .lines()
                        .skip(1))
                .map(line -> line.substring(0, line.indexOf(',')))
                .containsExactly(batteries.ref() + "/0", batteries.ref() + "/1");

        assertThat(CELLS.admin.get("trace/affected?of=" + range).text()).doesNotContain(batteries.ref());
        BIKES.admin.get("trace/affected?of=" + range).expect(404);

        SupplyLine.approve(BATTERIES, batteries.gtin(), BIKES)
                .ship(batteries.items(1, 1).and("advice", Body.of("order", "PO-9")));
        assertThat(BATTERIES.admin.get("trace/affected?of=" + range).text())
                .as("the customer of a supply")
                .containsOnlyOnce(BIKES.organisation.name() + ",PO-9");
    }

    @Test
    void theMakersValuesAndPassportFollowItsPartExceptConfidentialOnes() {
        Body voltage =
                Body.of("name", "voltage").and("nominal", "36").and("unit", "V").and("required", false);
        Body recipe = Body.of("name", "recipe").and("words", "X7").and("required", false);
        CELLS.admin
                .post(
                        "parts/" + cells.product(),
                        Body.of("tracing", "PIECE")
                                .and("characteristics", List.of(voltage, recipe.and("confidential", true))))
                .expect(200);
        BATTERIES
                .admin
                .post(
                        "parts/" + toBatteries.part(),
                        Body.of("tracing", "PIECE").and("characteristics", List.of(voltage, recipe)))
                .expect(200);
        String code = CELLS.issued(cells.product(), 1).code(0);
        CELLS.admin.record(
                "partrecords",
                Body.of("code", code)
                        .and("serial", "SN-1")
                        .and(
                                "values",
                                List.of(
                                        Body.of("name", "voltage")
                                                .and("value", "36")
                                                .and("unit", "V"),
                                        Body.of("name", "recipe").and("value", "X7"))));
        toBatteries.ship(Body.codes(code));
        assertThat(TestGate.open(BATTERIES, toBatteries.part())
                        .scan(code)
                        .get("onRecord")
                        .toString())
                .contains("SN-1", "voltage 36 V")
                .doesNotContain("recipe");

        Batch batteries = toBatteries.wholes(1);
        toBatteries.buildIn(code, batteries.code(0));
        CELLS.admin.post("packs/battery", Body.of("enabled", true)).expect(200);
        CELLS.admin.record(
                "passports", Body.of("subject", cells.gtin()).and("values", Body.of("category", "LMTBattery")));
        assertThat(page(batteries, 0)).contains("/passport/01/" + cells.gtin() + "/21/" + code);
    }

    private static String page(Batch items, int index) {
        return ApiClient.VISITOR
                .with("Accept", "text/html")
                .get("/01/" + items.gtin() + "/21/" + items.code(index))
                .text();
    }

    private static String firstWarning(SupplyLine line) {
        return "quality-notices/" + line.warnings().getFirst().getString("id");
    }

    private static void carryByForwarder() {
        TestOrganisation forwarder = TestOrganisation.partner(APPLICATION, "Forwarder");
        String party = SupplyLine.admit(BATTERIES, forwarder, "FORWARDER");
        String transport = "transports/"
                + BATTERIES
                        .admin
                        .post("transports", Body.of("to", BIKES.party).and("forwarder", party))
                        .expect(200)
                        .object()
                        .getJsonArray("ids")
                        .getString(0);
        ApiClient.of(forwarder.person(Role.DISTRIBUTOR))
                .post(
                        transport + "/waypoints",
                        Body.of("points", List.of(Body.of("latitude", 51.25).and("longitude", 13.5))))
                .expect(200);
        assertThat(BIKES.admin.read(transport).getJsonObject("last").toString()).contains("51.25");
        CELLS.admin.get(transport).expect(404);
    }

    private static ApiClient workshopWith(String... spares) {
        TestOrganisation workshop = TestOrganisation.partner(APPLICATION, "Workshop");
        ApiClient client = ApiClient.of(workshop.person(Role.DISTRIBUTOR));
        String party = SupplyLine.admit(BIKES, workshop, "WORKSHOP");
        BIKES.admin.record("shipments", Body.codes(spares).and("to", party));
        client.record("receipts", Body.codes(spares));
        return client;
    }

    private static void swap(ApiClient workshop, String bike, String out, String in) {
        Reply reply = workshop.post(
                "service-entries/replacements",
                Body.of("code", bike).and("oldPart", out).and("newPart", in));
        assertThat(reply.status()).as(reply.text()).isBetween(200, 202);
        APPLICATION.settleAndPublish();
    }
}
