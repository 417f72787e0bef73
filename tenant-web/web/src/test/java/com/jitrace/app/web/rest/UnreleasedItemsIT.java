package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.insight.industry.PackFindingCollectionTask;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A pack's rules for a release also hold for items that are bought or assembled, shown with batteries that lack their passport. */
class UnreleasedItemsIT {

    private static final TestBrand BRAND = TestBrand.fresh("Accumulators");
    private static final ApiClient ADMIN = BRAND.admin;
    private static final String STOP = "rule.no-passport";

    @BeforeAll
    static void passportsAreRequired() {
        ADMIN.post("packs/battery", Body.of("enabled", true).and("settings", Body.of("battery.strict", "yes")))
                .expect(200);
    }

    private static void describeAsBattery(Batch batch) {
        ADMIN.record(
                "products", Body.of("gtin", batch.gtin()).and("attributes", Body.of("battery.category", "LMTBattery")));
    }

    @Test
    void anAssembledBatteryFailsItsFinalCheck() {
        Batch cell = BRAND.released(BRAND.product("Cell"), 1);
        Batch battery = BRAND.issued(BRAND.product("Battery"), 1);
        describeAsBattery(battery);
        Body line = Body.of("part", cell.product()).and("quantity", 1).and("tracing", "PIECE");
        ADMIN.post("assemblies/bills/" + battery.product(), Body.of("lines", List.of(line)))
                .expect(201);
        ADMIN.record("assemblies", Body.of("item", battery.code(0)).and("parts", cell.codes()));

        assertThat(BRAND.clerk.post("final-checks", Body.codes(battery.code(0))).faults())
                .containsExactly(STOP);
        assertThat(ADMIN.post("sales", battery.all().in("DE-HH")).faults()).containsExactly("capture.unchecked");
    }

    @Test
    void anAssembledItemDoesNotReadAsReleasedBeforeItsFinalCheck() {
        Batch wheels = BRAND.released(BRAND.product("Wheel"), 2);
        Batch cart = BRAND.issued(BRAND.product("Cart"), 1);
        Body line = Body.of("part", wheels.product()).and("quantity", 2).and("tracing", "PIECE");
        ADMIN.post("assemblies/bills/" + cart.product(), Body.of("lines", List.of(line)))
                .expect(201);
        ADMIN.record("assemblies", Body.of("item", cart.code(0)).and("parts", wheels.codes()));
        assertThat(cart.verdict(0).toString()).contains("status.held").doesNotContain("status.released");

        assertThat(BRAND.clerk.post("final-checks", Body.codes(cart.code(0))).status())
                .isLessThan(300);
        assertThat(cart.verdict(0).toString()).contains("status.released").doesNotContain("status.held");
    }

    @Test
    void aBoughtBatteryIsNeitherSoldNorLetInAtAGateButCanGoBack() {
        TestPartner maker = BRAND.partner();
        TestSupply supply = TestSupply.drawn(BRAND, maker, 2);
        Batch batteries = supply.parts();
        describeAsBattery(batteries);
        supply.register(0, "10");
        supply.register(1, "10");
        maker.delivers(batteries.all());
        Body first = batteries.items(0, 0).in("DE-HH");
        ADMIN.record("receipts", first);

        assertThat(ADMIN.post("sales", first).faults()).containsExactly(STOP);
        TestApplication.running().the(PackFindingCollectionTask.class).run(BRAND.organisation.id());
        assertThat(ADMIN.get("packs/findings").text()).contains(STOP);
        ADMIN.record("shipments", first.and("to", maker.party));
        TestGate.assertDecision(
                TestGate.open(BRAND, batteries.product()).scan(batteries.code(1)), "QUARANTINE", "AGAINST_RULE");
    }

    @Test
    void anIncompletePassportStopsAProductWithoutBatteryFields() {
        Batch battery = BRAND.issued(BRAND.product("Battery"), 1);
        ADMIN.record("passports", Body.of("subject", battery.gtin()).and("values", Body.of("category", "LMTBattery")));

        assertThat(ADMIN.post("releases", battery.all()).faults()).containsExactly("rule.incomplete");
    }
}
