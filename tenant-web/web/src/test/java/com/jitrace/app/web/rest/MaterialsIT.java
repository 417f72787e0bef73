package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.trace.Trace;
import com.jitrace.app.supply.trace.TraceAffectedItemCountService;
import com.jitrace.app.supply.trace.TraceNode;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bikes are built with a battery and 35 g of adhesive. */
class MaterialsIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final ApiClient MAKER = BRAND.admin;

    private final Batch bikes = BRAND.released(BRAND.product("Bike"), 3);
    private final Batch batteries = BRAND.released(BRAND.product("Battery"), 3);
    private final String adhesive = BRAND.product("Adhesive");
    private final String lot = "G-" + bikes.ref();

    @BeforeEach
    void writeTheBillAndBookALotIn() {
        MAKER.post("materials", Body.of("product", adhesive).and("unit", "GRAM"))
                .expect(204);
        MAKER.post(
                        "assemblies/bills/" + bikes.product(),
                        Body.of(
                                "lines",
                                List.of(
                                        Body.of("part", adhesive)
                                                .and("quantity", 35)
                                                .and("tolerance", "10 %")
                                                .and("tracing", "LOT")
                                                .and("shown", true),
                                        Body.of("part", batteries.product())
                                                .and("quantity", 1)
                                                .and("tracing", "PIECE")
                                                .and("shown", true))))
                .expect(201);
        BRAND.clerk.record("assemblies/stock", booking(lot, "2090-01-31"));
    }

    @Test
    void materialIsWeighedWithinItsToleranceAndNotUsedAfterItsExpiry() {
        assertThat(MAKER.post("assemblies", bike(0, 0, lot, "38.501")).faults()).containsExactly("assembly.surplus");
        assertThat(MAKER.post("assemblies", bike(0, 0, lot, "31.4")).faults()).containsExactly("assembly.missing");
        assertThat(MAKER.post("assemblies", bike(0, 0, lot, "35 ml")).faults()).contains("material.amount-form");
        MAKER.record("assemblies/stock", booking("OLD" + lot, "30.06.2026"));
        assertThat(MAKER.post("assemblies", bike(0, 0, "OLD" + lot, "35"))
                        .expect(422)
                        .text())
                .contains("expired on 2026-06-30");
        assertThat(MAKER.post("assemblies/stock", booking("OLD" + lot, "2090-01-31"))
                        .faults())
                .containsExactly("material.other-expiry");
        assertThat(MAKER.post("materials", Body.of("product", adhesive).and("unit", "KILOGRAM"))
                        .faults())
                .containsExactly("material.in-use");

        MAKER.record("assemblies", bike(0, 0, lot, "31,5 g"));
        MAKER.record("assemblies", bike(2, 2, lot, "36"));
        MAKER.record("sales", bikes.items(0, 0).in("DE-HH"));

        assertThat(MAKER.list("assemblies/stock"))
                .filteredOn(one -> one.getString("label").equals(lot))
                .map(one -> one.getString("amount"))
                .containsExactly("2432.5 g");
        assertThat(MAKER.get("trace/back?of=" + bikes.code(0)).text()).contains("31.5 g");
        assertThat(bikes.verdict(0).toString()).contains("31.5 g");
        assertThat(MAKER.get("trace/affected?of=" + lot)
                        .expect(200)
                        .text()
                        .lines()
                        .skip(1))
                .satisfiesExactly(
                        sold -> assertThat(sold)
                                .startsWith(bikes.ref() + "/0,")
                                .contains(bikes.gtin(), "Bike", ",sold,")
                                .contains(",DE-HH,")
                                .doesNotContain(bikes.code(0)),
                        stocked -> assertThat(stocked)
                                .startsWith(bikes.ref() + "/2,")
                                .contains(",released,Works"));
    }

    @Test
    void aPartFromASoldItemIsShownAsUsedButNotOneFromRework() {
        MAKER.record("assemblies", bike(0, 0, lot, "35"));
        MAKER.record("assemblies/removals", Body.of("item", bikes.code(0)).and("parts", List.of(batteries.code(0))));
        assertThat(MAKER.record("assemblies", bike(1, 0, lot, "35"))).doesNotContainKey("findings");
        MAKER.record("sales", bikes.items(1, 1).in("DE-HH"));
        assertThat(bikes.verdict(1).toString()).doesNotContain("\"used\":true");

        MAKER.record("assemblies/removals", Body.of("item", bikes.code(1)).and("parts", List.of(batteries.code(0))));

        assertThat(MAKER.post("assemblies/comparisons", bike(2, 0, lot, "35"))
                        .object()
                        .getJsonArray("used")
                        .getString(0))
                .isEqualTo(batteries.code(0));
        assertThat(MAKER.record("assemblies", bike(2, 0, lot, "35")).toString()).contains("is a used part");
        assertThat(ApiClient.VISITOR
                        .get("/01/" + bikes.gtin() + "/21/" + bikes.code(2))
                        .text())
                .contains("used before");
    }

    @Test
    void aTraceMarksOnlyTheUsedPartsOfABatch() {
        List.of(0, 1, 2).forEach(index -> MAKER.record("assemblies", bike(index, index, lot, "35")));
        MAKER.record("sales", bikes.items(0, 2).in("DE-HH"));
        for (int index : List.of(0, 2)) {
            MAKER.record(
                    "assemblies/removals",
                    Body.of("item", bikes.code(index)).and("parts", List.of(batteries.code(index))));
        }

        assertThat(usedPartsInTheTraceOfAllBikes()).containsOnly(batteries.ref() + "/0", batteries.ref() + "/2");
    }

    private List<String> usedPartsInTheTraceOfAllBikes() {
        TestApplication application = TestApplication.running();
        return BRAND.organisation.as(Role.BRAND_ADMIN, () -> {
            Trace trace =
                    application.the(TraceService.class).readBack(bikes.ref()).orElseThrow();
            Map<Integer, TraceAffectedItemCountService.Warning> warnings =
                    application.the(TraceAffectedItemCountService.class).of(trace);
            return trace.nodes().stream()
                    .filter(node -> warnings.containsKey(node.id())
                            && warnings.get(node.id()).used() > 0)
                    .map(node -> ((TraceNode.Items) node.content()).items().name())
                    .toList();
        });
    }

    private Body booking(String label, String expires) {
        return Body.of("flow", "IN")
                .and("product", adhesive)
                .and("label", label)
                .and("amount", "2.5 kg")
                .and("expires", expires);
    }

    private Body bike(int bike, int battery, String label, String amount) {
        return Body.of("item", bikes.code(bike))
                .and("parts", List.of(batteries.code(battery)))
                .and("counted", List.of(Body.of("lot", label).and("amount", amount)));
    }
}
