package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** REST's main story: goods travel loose, in cases and on pallets, and are sold or recalled. */
@Tag("everyday")
class MovementsIT {
    private static final int PALLET = TestSize.of("movements.pallet", 10_000, 1_000);
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner SHOP = BRAND.partner();
    private static final String WINE = BRAND.product("Travelling wine");

    @Test
    void aPalletIsOneActionForTheSenderAndOneForTheReceiver() {
        String label = "395060000000000016";
        Batch wine = BRAND.released(WINE, PALLET);
        JsonObject packed = BRAND.admin.record("packings", wine.all().and("sscc", label));
        assertThat(packed.getInt("items")).isEqualTo(PALLET);
        String unit = "units/" + packed.getString("unit");
        assertThat(SHOP.distributor.get(unit).status())
                .as("nobody looks into another's unit")
                .isEqualTo(404);

        assertOneSubmissionForAll(
                BRAND.admin.record("shipments", Body.of("unit", label).and("to", SHOP.party)));
        assertThat(SHOP.distributor.get("stock").rows("incoming"))
                .extracting(lot -> lot.getString("batch") + " " + lot.getInt("count") + " " + lot.getString("sscc"))
                .contains(wine.ref() + " " + PALLET + " " + label);
        assertOneSubmissionForAll(
                SHOP.distributor.record("receipts", Body.of("unit", label).in("DE-HH")));

        SHOP.distributor.record("sales", Body.codes(wine.code(77)).in("DE-HH").and("city", "Hamburg"));
        assertThat(wine.acts(77)).containsExactly("release", "pack", "ship", "receive", "sell");
        assertThat(wine.acts(78)).containsExactly("release", "pack", "ship", "receive");
        assertThat(SHOP.distributor.read(unit).getInt("items")).isEqualTo(PALLET - 1);
    }

    private static void assertOneSubmissionForAll(JsonObject recorded) {
        assertThat(recorded.getJsonArray("submissions")).hasSize(1);
        assertThat(recorded.getInt("items")).isEqualTo(PALLET);
    }

    @Test
    void aSaleOutOfACaseIsTakenBackAndTheRebuiltReadModelIsEqual() {
        Batch wine = BRAND.released(WINE, 6);
        SHOP.holds(Body.of("unit", BRAND.admin.record("packings", wine.all()).getString("unit")));
        JsonObject sold =
                SHOP.distributor.record("sales", Body.codes(wine.code(2)).in("DE-HH"));
        assertThat(wine.state(2)).isEqualTo("SOLD");
        SHOP.distributor.record(
                "corrections",
                Body.of("submission", sold.getJsonArray("submissions").getFirst())
                        .in("DE-HH"));
        assertThat(wine.state(2)).isEqualTo("OPEN");
        assertThat(wine.acts(2)).containsExactly("release", "pack", "ship", "receive", "sell", "correct");
        BRAND.assertRebuildsTheSame();
    }

    @Test
    void whatIsPackedInCasesTravelsInThem() {
        Batch wine = BRAND.issued(WINE, 30);
        List<String> cases = List.of("395060000000000214", "395060000000000221");
        String pallet = "395060000000000238";
        assertThat(BRAND.admin.post("packings", wine.items(0, 11)).faultsWithSubjects())
                .containsExactly(wine.ref() + "/0-11 capture.not-released");
        BRAND.admin.post("releases", wine.all().in("FR-GES")).expect(202);
        BRAND.admin
                .post("packings", wine.items(0, 11).and("sscc", cases.get(0)))
                .expect(202);
        BRAND.admin
                .post("packings", wine.items(12, 23).and("sscc", cases.get(1)))
                .expect(202);
        JsonObject packed = BRAND.admin.record(
                "packings",
                Body.codes(cases.get(0), "https://id.gs1.org/00/" + cases.get(1))
                        .and("sscc", pallet));
        assertThat(packed.getInt("items"))
                .as("cases that the chain does not have yet count")
                .isEqualTo(24);
        assertThat(BRAND.admin
                        .post("packings", Body.codes("395060000000000215"))
                        .faultsWithSubjects())
                .containsExactly("395060000000000215 capture.sscc-check");

        SHOP.expects(wine.items(0, 26));
        assertThat(SHOP.distributor.read("units/" + pallet).getInt("items"))
                .as("the pallet left as a pallet")
                .isEqualTo(24);
        assertThat(SHOP.distributor
                        .post("receipts", wine.items(0, 4).in("DE-HH"))
                        .faultsWithSubjects())
                .containsExactly(wine.ref() + "/0-4 capture.comes-packed");
        assertThat(BRAND.admin
                        .post("shipments", wine.items(0, 26).and("to", SHOP.party))
                        .faultsWithSubjects())
                .contains(pallet + " capture.under-way", wine.ref() + "/24-26 capture.under-way");
        assertThat(SHOP.distributor
                        .record("receipts", wine.items(0, 26).in("DE-HH"))
                        .getInt("items"))
                .isEqualTo(27);
        assertThat(SHOP.distributor.read("units/" + cases.get(1)).getInt("items"))
                .isEqualTo(12);
    }

    @Test
    void aRecalledLotIsNotSoldByWhoeverHoldsIt() {
        Batch wine = BRAND.issued(WINE, 20);
        BRAND.admin.record("releases", wine.items(0, 9).in("FR-GES").and("lot", "Cellar 7"));
        BRAND.admin.record("releases", wine.items(10, 19).in("FR-GES").and("lot", "Cellar 8"));
        SHOP.holds(wine.all());
        Body lot = Body.of("lot", "Cellar 7");
        BRAND.approved("recalls", lot.and("reason", "The cork may leak").and("remedy", "Send it back"));

        Body oneOfEach = wine.items(9, 10).in("DE-HH");
        Reply refused = SHOP.distributor.post("sales", oneOfEach);
        assertThat(refused.faultsWithSubjects()).hasSize(1);
        assertThat(refused.object().getString("detail"))
                .contains(wine.ref() + "/9 is recalled: The cork may leak", "Send it back");
        assertThat(DryRun.of(SHOP.distributor, "sell", "code,region", wine.code(9) + ",DE-HH", wine.code(10) + ",DE-HH")
                        .faults())
                .containsExactly("1 RECALLED");
        BRAND.approved("recalls/lifts", lot);
        SHOP.distributor.record("sales", oneOfEach);
    }
}
