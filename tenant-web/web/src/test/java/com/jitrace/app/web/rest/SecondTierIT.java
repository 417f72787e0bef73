package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A cell maker supplies a pack maker, whose packs go to the brand and to a shop. A warning about cells follows the packs. */
class SecondTierIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner CELL_MAKER = BRAND.newPartner("Cells");
    private static final TestPartner PACK_MAKER = BRAND.newPartner("Packs");
    private static final TestPartner SHOP = BRAND.partner();
    private static final int PACKS_MADE = 7;
    private static final TestSupply CELLS = TestSupply.drawn(BRAND, CELL_MAKER, PACKS_MADE);
    private static final TestSupply PACKS = TestSupply.drawn(BRAND, PACK_MAKER, PACKS_MADE);

    /** Each pack gets the cell with its own number. */
    @BeforeAll
    static void buildThePacks() {
        PACK_MAKER.authorise(TestPartner.scope("receive", "assemble", "ship"));
        for (TestSupply supply : List.of(CELLS, PACKS)) {
            IntStream.range(0, PACKS_MADE).forEach(index -> supply.register(index, "10"));
        }
        ship(CELL_MAKER, CELLS.parts().all(), PACK_MAKER);
        bill(PACKS.parts(), CELLS.parts());
        IntStream.range(0, PACKS_MADE)
                .forEach(index -> PACK_MAKER.supplier.record(
                        "assemblies",
                        assembly(PACKS.parts().code(index), CELLS.parts().code(index))));
    }

    @Test
    void aNoticeReachesTheBrandThePackMakerAndTheShopWithOnlyTheirOwnItems() {
        ship(PACK_MAKER, PACKS.parts().items(0, 0), SHOP);
        String cell = CELLS.parts().ref() + "/0";
        CELL_MAKER
                .supplier
                .post(
                        "quality-notices",
                        Body.of("of", cell)
                                .and("words", "Can catch fire")
                                .and("remedy", "Stop")
                                .and("severity", "CRITICAL"))
                .expect(201);
        TestApplication.running().settle();

        assertThat(BRAND.admin.get("quality-notices").text()).contains(cell);
        assertThat(warnings(PACK_MAKER))
                .containsExactly(
                        BRAND.organisation.name() + " · " + CELLS.parts().ref() + " 1");
        assertThat(warnings(SHOP))
                .containsOnlyOnce(
                        BRAND.organisation.name() + " · " + PACKS.parts().ref() + " 1");
        assertThat(warnings(CELL_MAKER)).isEmpty();
    }

    @Test
    void gateAndBenchLookInsideAPack() {
        PACK_MAKER.delivers(PACKS.parts().items(1, 3));
        TestGate gate = TestGate.open(BRAND, PACKS.parts().product());
        hold(1);
        recall(2);

        TestGate.assertDecision(gate.scan(PACKS.parts().code(1)), "QUARANTINE", "ON_HOLD");
        TestGate.assertDecision(gate.scan(PACKS.parts().code(2)), "QUARANTINE", "RECALLED");
        TestGate.assertDecision(gate.scan(PACKS.parts().code(3)), "ACCEPT");

        Batch bikes = BRAND.released(BRAND.product("Bike"), 1);
        bill(bikes, PACKS.parts());
        hold(3);
        assertThat(BRAND.admin
                        .post(
                                "assemblies",
                                assembly(bikes.code(0), PACKS.parts().code(3)))
                        .faults())
                .containsExactly("assembly.blocked-inside");
    }

    @Test
    void aShopSellsOnlyThePackWithGoodCells() {
        ship(PACK_MAKER, PACKS.parts().items(4, 6), SHOP);
        hold(4);
        recall(6);

        for (Body withBadPack : List.of(PACKS.parts().items(4, 5), PACKS.parts().items(5, 6))) {
            assertThat(SHOP.distributor
                            .post("sales", withBadPack.in(TestPartner.REGION))
                            .faults())
                    .containsExactly("capture.blocked-parts");
        }
        SHOP.distributor.record("sales", PACKS.parts().items(5, 5).in(TestPartner.REGION));
    }

    @Test
    void aCodeThatComesTwiceHoldsThePartInStockAndRaisesAnAlert() {
        TestSupply motors = TestSupply.drawn(BRAND, CELL_MAKER, 2);
        Batch parts = motors.parts();
        IntStream.range(0, 2).forEach(index -> motors.register(index, "10"));
        CELL_MAKER.delivers(parts.all());
        TestGate gate = TestGate.open(BRAND, parts.product());
        IntStream.of(0, 0, 1).forEach(index -> gate.scan(parts.code(index)));
        assertThat(BRAND.admin.get("holds").text())
                .as("a scanner that fires twice")
                .doesNotContain(parts.ref());

        TestGate.assertDecision(gate.scan(parts.code(0)), "REJECT", "ALREADY_RECEIVED");

        Batch bikes = BRAND.released(BRAND.product("Bike"), 1);
        bill(bikes, parts);
        assertThat(BRAND.admin
                        .post("assemblies", assembly(bikes.code(0), parts.code(0)))
                        .faults())
                .containsExactly("assembly.on-hold");
        assertThat(BRAND.admin.get("alerts?kind=PART_TWICE").text()).contains(parts.ref());
    }

    private static List<String> warnings(TestPartner partner) {
        return partner.supplier.list("notices").stream()
                .filter(one -> one.getString("kind").equals("quality.critical-inside"))
                .map(one -> one.getString("argument"))
                .toList();
    }

    private static void ship(TestPartner from, Body goods, TestPartner to) {
        BRAND.admin.post("partners/" + from.party + "/addressees", Body.of("parties", List.of(to.party)));
        from.supplier.record("shipments", goods.and("to", to.party).in(TestPartner.REGION));
        to.distributor.record("receipts", goods.in(TestPartner.REGION));
    }

    private static void bill(Batch items, Batch parts) {
        Body line = Body.of("part", parts.product()).and("quantity", 1).and("tracing", "PIECE");
        BRAND.admin
                .post("assemblies/bills/" + items.product(), Body.of("lines", List.of(line)))
                .expect(201);
    }

    private static Body assembly(String item, String part) {
        return Body.of("item", item).and("parts", List.of(part)).in(TestPartner.REGION);
    }

    private static void hold(int cell) {
        BRAND.admin
                .post("holds", CELLS.parts().items(cell, cell).and("reason", "Suspect"))
                .expect(200);
    }

    private static void recall(int cell) {
        BRAND.approved(
                "recalls",
                CELLS.parts().items(cell, cell).and("reason", "Can catch fire").and("remedy", "Bring it back"));
    }
}
