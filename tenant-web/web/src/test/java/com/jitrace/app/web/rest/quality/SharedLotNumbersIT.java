package com.jitrace.app.web.rest.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.insight.search.SearchMatch;
import com.jitrace.app.insight.search.SearchQueries;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.trace.LotChoice;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.TestSupply;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonString;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lot numbers are not unique: an own lot, two suppliers' lots, and the parts of one heat can all have the same. */
@Tag("deep-rest")
class SharedLotNumbersIT {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Motor works");
    private static final TestPartner FORGE = BRAND.newPartner("Forge");
    private static final TestPartner FOUNDRY = BRAND.newPartner("Foundry");

    private final Batch motors = BRAND.issued(BRAND.product("Motor"), 2);
    private final String number = "H" + motors.ref();
    private final Batch shafts = delivered(FORGE);

    @Test
    void anOwnLotDoesNotHideASuppliersLot() {
        Batch chargers = BRAND.issued(BRAND.product("Charger"), 3);
        BRAND.user.record("releases", chargers.all().and("lot", number));
        bill(shafts);
        BRAND.user.record("assemblies", counted(number));

        Reply refused = BRAND.admin.post("recalls/contents", recall(number));
        assertThat(refused.faults()).containsExactly("trace.several-lots");
        assertThat(refused.text()).contains("Charger", "Shaft", "Forge", "lot:" + shafts.ref() + "/0");
        assertThat(BRAND.admin.get("trace/forward?of=" + number).faults()).containsExactly("trace.several-lots");
        assertThat(BRAND.admin
                        .post(
                                "quality-notices",
                                Body.of("of", number)
                                        .and("remedy", "Replace")
                                        .and("severity", "MAJOR")
                                        .and("words", "Cracks"))
                        .faults())
                .containsExactly("quality.several-lots");

        BRAND.admin
                .post("recalls/contents", recall("lot:" + shafts.ref() + "/0"))
                .expect(202)
                .object()
                .getJsonArray("approvals")
                .getValuesAs(JsonString::getString)
                .forEach(BRAND::approve);
        assertThat(List.of(motors.state(0), shafts.state(3), chargers.state(0)))
                .containsExactly("RECALLED", "RECALLED", "OPEN");
    }

    @Test
    void searchHoldsAndRecallsTellAnOwnLotFromASuppliers() {
        Batch chargers = BRAND.issued(BRAND.product("Charger"), 3);
        BRAND.user.record("releases", chargers.all().and("lot", number));

        assertThat(BRAND.organisation.as(
                        Role.BRAND_USER,
                        () -> APPLICATION.the(SearchQueries.class).find(number)))
                .filteredOn(match -> match.kind() == SearchMatch.Kind.LOT)
                .hasSize(2)
                .anyMatch(match -> match.id().equals("lot:" + shafts.ref() + "/0")
                        && match.detail().contains("Forge"));
        assertThat(BRAND.user.post("holds", hold(number)).faults()).containsExactly("trace.several-lots");
        assertThat(BRAND.user.post("holds", hold(number + "X")).faults()).containsExactly("hold.unknown-lot");

        Body recall = Body.of("lot", number).and("reason", "Cracks").and("remedy", "Return it");
        assertThat(BRAND.admin.post("recalls", recall).faults()).containsExactly("recalls.several-lots");
        BRAND.admin.post("recalls", recall.and("product", chargers.product())).expect(202);

        BRAND.user.post("holds", hold("lot:" + shafts.ref() + "/0")).expect(200);
        assertThat(shafts.verdict(3).toString()).contains("status.held");
        assertThat(chargers.verdict(0).toString()).doesNotContain("status.held");
        BRAND.user.post("holds", hold("all:" + number)).expect(200);
        assertThat(chargers.verdict(0).toString()).contains("status.held");
    }

    @Test
    void aNoticeNamesOneProductsLotAndItsRecallCoversLaterGoods() {
        Batch chargers = BRAND.issued(BRAND.product("Charger"), 3);
        Batch cables = BRAND.issued(BRAND.product("Cable"), 1);
        String own = "L" + chargers.ref();
        BRAND.user.record("releases", chargers.items(0, 0).and("lot", own));
        BRAND.user.record("releases", cables.all().and("lot", own));
        Body fault = Body.of("remedy", "Replace").and("severity", "MAJOR").and("words", "Cracks");

        assertThat(BRAND.admin.post("quality-notices", fault.and("of", own)).faults())
                .containsExactly("quality.several-lots");
        LotChoice chosen =
                BRAND
                        .organisation
                        .as(
                                Role.BRAND_USER,
                                () -> APPLICATION.the(TraceService.class).joinedLots(own))
                        .stream()
                        .filter(lot -> lot.product().equals("Charger"))
                        .findFirst()
                        .orElseThrow();
        String notice = "quality-notices/"
                + BRAND.admin
                        .post("quality-notices", fault.and("of", chosen.of()))
                        .expect(201)
                        .object()
                        .getString("id");
        assertThat(BRAND.admin.read(notice).getString("of")).isEqualTo(own + " · Charger");
        aLiftedHoldLetsTheNoticeHoldAgain(notice);
        BRAND.user.record("releases", chargers.items(1, 1).and("lot", own));
        BRAND.admin
                .post(notice + "/recalls", Body.of("reason", "Cracks").and("remedy", "Return it"))
                .object()
                .getJsonArray("approvals")
                .getValuesAs(JsonString::getString)
                .forEach(BRAND::approve);

        assertThat(List.of(chargers.state(0), chargers.state(1), cables.state(0)))
                .containsExactly("RECALLED", "RECALLED", "OPEN");
        assertThat(chargers.verdict(0).getJsonObject("recall").getString("scope"))
                .isEqualTo("lot");
    }

    private static void aLiftedHoldLetsTheNoticeHoldAgain(String notice) {
        for (int round = 0; round < 2; round++) {
            String hold = BRAND.user
                    .post(notice + "/holds", Body.EMPTY)
                    .expect(200)
                    .object()
                    .getJsonArray("holds")
                    .getString(0);
            BRAND.admin.post("holds/" + hold + "/lifts", Body.EMPTY).expect(204);
            TestApplication.running().settleAndPublish();
        }
        assertThat(BRAND.admin.read(notice).getString("state")).isEqualTo("OPEN");
        assertThat(BRAND.admin.get(notice).rows("steps"))
                .map(step -> step.getString("state"))
                .containsExactly("HELD", "OPEN", "HELD", "OPEN");
    }

    private static Body hold(String lot) {
        return Body.of("lot", lot).and("reason", "Cracks");
    }

    @Test
    void oneHeatFeedsSeveralPartsOfItsSupplier() {
        Batch gears = delivered(FORGE);
        bill(gears);

        BRAND.user.record("assemblies", counted(number));

        assertThat(BRAND.admin.get("trace/back?of=" + motors.code(0)).text())
                .contains(gears.ref())
                .doesNotContain(shafts.ref());
        assertThat(recalledItems(number)).as("4 shafts, 4 gears and a motor").isEqualTo(9);
    }

    @Test
    void theNumberOfTwoSuppliersIsAChoiceThatIncludesBoth() {
        delivered(FOUNDRY);

        assertThat(BRAND.admin.get("trace/reach?of=" + number).expect(422).text())
                .contains("Forge", "Foundry", "all:" + number);
        assertThat(recalledItems("all:" + number)).isEqualTo(8);
    }

    @Test
    void whereTwoLotsOfABillShareANumberTheBenchTakesTheirCodes() {
        Batch gears = delivered(FOUNDRY);
        bill(shafts, gears);

        assertThat(BRAND.user.post("assemblies", counted(number)).faults()).contains("assembly.several-lots");
        BRAND.user.record(
                "assemblies",
                Body.of("item", motors.code(0))
                        .and("parts", List.of(shafts.code(0), shafts.code(1), gears.code(2), gears.code(3))));
    }

    /** Four pieces of a new part number in the brand's stock, all of the lot with this test's number. */
    private Batch delivered(TestPartner maker) {
        TestSupply supply = TestSupply.drawn(BRAND, maker, 4);
        IntStream.range(0, 4)
                .forEach(index -> maker.supplier.record(
                        "partrecords", supply.record(index, "S" + index).and("lot", number)));
        maker.delivers(supply.parts().all());
        BRAND.user.record("receipts", supply.parts().all());
        return supply.parts();
    }

    private void bill(Batch... parts) {
        List<Body> lines = Stream.of(parts)
                .map(part -> Body.of("part", part.product()).and("quantity", 2).and("tracing", "LOT"))
                .toList();
        BRAND.admin
                .post("assemblies/bills/" + motors.product(), Body.of("lines", lines))
                .expect(201);
        APPLICATION.settleAndPublish();
    }

    private Body counted(String lot) {
        return Body.of("item", motors.code(0))
                .and("counted", List.of(Body.of("lot", lot).and("quantity", 2)));
    }

    private static int recalledItems(String of) {
        return BRAND.admin
                .post("recalls/contents", recall(of))
                .expect(202)
                .object()
                .getInt("items");
    }

    private static Body recall(String of) {
        return Body.of("of", of).and("reason", "Cracks").and("remedy", "Return it");
    }
}
