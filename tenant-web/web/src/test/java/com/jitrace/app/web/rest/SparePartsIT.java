package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestBacklog;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A workshop gets spares straight from their maker, past the brand's gate. */
@Tag("deep-rest")
class SparePartsIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private final TestPartner maker = BRAND.newPartner("Spares");
    private final TestPartner workshop = BRAND.newPartner("Garage");
    private final TestSupply supply = TestSupply.drawn(BRAND, maker, 8);
    private final Batch shafts = supply.parts();
    private final Batch pumps = BRAND.released(BRAND.product("Pump"), 1);

    /** Shafts 0 and 1 pass the gate, and 0 is in the pump. The workshop has 1 to 6; 2 is too long, and 7 is not registered. */
    @BeforeEach
    void sellAPumpAndStockTheWorkshop() {
        IntStream.range(0, 7).forEach(index -> supply.register(index, index == 2 ? "11" : "10"));
        maker.delivers(shafts.items(0, 1));
        TestGate gate = TestGate.open(BRAND, shafts.product());
        IntStream.of(0, 1).forEach(index -> TestGate.assertDecision(gate.scan(shafts.code(index)), "ACCEPT"));
        TestApplication.running().settle();
        Body line = Body.of("part", shafts.product()).and("quantity", 1).and("tracing", "PIECE");
        BRAND.admin
                .post("assemblies/bills/" + pumps.product(), Body.of("lines", List.of(line)))
                .expect(201);
        BRAND.admin.record("assemblies", Body.of("item", pumps.code(0)).and("parts", List.of(shafts.code(0))));
        BRAND.admin.record("sales", pumps.all().in(TestPartner.REGION));

        workshop.authorise(TestPartner.scope("receive"));
        BRAND.admin.post("workshops", Body.of("party", workshop.party).and("appointed", true));
        BRAND.admin.post("partners/" + maker.party + "/addressees", Body.of("parties", List.of(workshop.party)));
        workshop.holds(shafts.items(1, 1));
        maker.supplier.record("shipments", shafts.items(2, 6).and("to", workshop.party));
        workshop.distributor.record("receipts", shafts.items(2, 6));
    }

    @AfterEach
    void dismissTheWorkshop() {
        BRAND.admin.post("workshops", Body.of("party", workshop.party).and("appointed", false));
    }

    @Test
    void aSpareThatAGateWouldKeepOutIsRefused() {
        BRAND.admin.post("holds", shafts.items(3, 3).and("reason", "Suspect")).expect(200);
        BRAND.approved("recalls", shafts.items(4, 4).and("reason", "Cracks").and("remedy", "Return it"));
        assertThat(Stream.of(2, 3, 4, 7).flatMap(spare -> replace(0, spare).faults().stream()))
                .containsExactly(
                        "receiving.reason.OUT_OF_TOLERANCE",
                        "assembly.on-hold",
                        "assembly.recalled",
                        "assembly.not-here");
        replace(0, 5).expect(200);

        maker.revokeAll();
        assertThat(replace(5, 6).faults()).containsExactly("receiving.reason.NOT_AUTHORISED");
        assertThat(replace(5, 1).status())
                .as("the gate let it in while its maker was authorised")
                .isEqualTo(200);
    }

    @Test
    void aSecondRepairIsRefusedWhileTheFirstWaitsBehindABacklog() {
        TestBacklog.fill(BRAND.organisation.id());
        replace(0, 5).expect(200);

        List<String> faults = replace(0, 6).faults();
        TestApplication.running().settle();

        assertThat(faults).containsExactly("repair.pending");
    }

    @Test
    void aPartWithItsSuppliersSerialIsSwappedAndNoOtherSerialIsFound() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        String serial = "BMS" + pumps.ref();
        foundry.enter(serial + "5,H1,12,", serial + "6,H1,12,", serial + "7,H1,12,");
        TestGate gate = TestGate.open(BRAND, foundry.part());
        Stream.of("5", "6", "7").forEach(end -> TestGate.assertDecision(gate.scan(serial + end), "ACCEPT"));
        TestApplication.running().settle();
        Batch packs = BRAND.released(BRAND.product("Pack"), 1);
        Body line = Body.of("part", foundry.part()).and("quantity", 1).and("tracing", "PIECE");
        BRAND.admin
                .post("assemblies/bills/" + packs.product(), Body.of("lines", List.of(line)))
                .expect(201);
        BRAND.admin.record("assemblies", Body.of("item", packs.code(0)).and("parts", List.of(serial + "5")));
        BRAND.admin.record("sales", packs.all().in(TestPartner.REGION));
        workshop.holds(Body.codes(serial + "6"));
        Body swap = Body.of("code", packs.code(0)).and("newPart", serial + "6");

        assertThat(Stream.of("7", "8")
                        .flatMap(end -> workshop
                                .distributor
                                .post("service-entries/replacements", swap.and("oldPart", serial + end))
                                .faults()
                                .stream()))
                .as("a serial in the brand's stock reads like one that does not exist")
                .containsExactly("repair.old-unknown", "repair.old-unknown");
        workshop.distributor
                .post("service-entries/replacements", swap.and("oldPart", serial + "5"))
                .expect(200);
        TestApplication.running().settle();

        assertThat(BRAND.admin.get("trace/affected?of=" + serial + "6").text()).contains(packs.ref() + "/0");
        assertThat(BRAND.admin.get("trace/affected?of=" + serial + "5").text()).doesNotContain(packs.ref() + "/0");
    }

    private Reply replace(int out, int in) {
        return workshop.distributor.post(
                "service-entries/replacements",
                Body.of("code", pumps.code(0)).and("oldPart", shafts.code(out)).and("newPart", shafts.code(in)));
    }
}
