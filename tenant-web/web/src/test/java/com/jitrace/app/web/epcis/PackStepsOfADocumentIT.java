package com.jitrace.app.web.epcis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.spi.ItemContext;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a pack sees of the earlier steps of the same document. */
class PackStepsOfADocumentIT {
    private static final TestBrand BRAND = TestBrand.fresh("Wheels");

    @Test
    void aStopDoesNotEndBehindManyLaterSteps() {
        BRAND.admin.post("packs/bike", Body.of("enabled", true)).expect(200);
        Batch bikes = BRAND.issued(BRAND.product("Bike"), 2);
        BRAND.admin.record(
                "products",
                Body.of("gtin", bikes.gtin()).and("name", "Bike").and("attributes", Body.of("bike.frame", "steel")));
        BRAND.admin.record("releases", bikes.all().and("lot", "L1").in("DE-HH"));

        assertThat(errorsOfSale(TestEpcis.epc(bikes, 0), ItemContext.STEPS_MAX - 1))
                .singleElement()
                .asString()
                .containsIgnoringCase("bike.failed");
        assertThat(errorsOfSale(TestEpcis.epc(bikes, 1), ItemContext.STEPS_MAX))
                .singleElement()
                .asString()
                .containsIgnoringCase("many");
        assertThat(bikes.acts(1)).doesNotContain("sell");
    }

    /** One document has a failed inspection, so many repairs, and the sale. */
    private static List<String> errorsOfSale(String epc, int repairs) {
        List<JsonObjectBuilder> events = new ArrayList<>();
        events.add(TestEpcis.step("urn:jitrace:step:bike.inspect", epc).add("jitrace:bike.passed", "no"));
        for (int repair = 0; repair < repairs; repair++) {
            events.add(TestEpcis.step("urn:jitrace:step:bike.repair", epc).add("ex:repair", repair));
        }
        events.add(TestEpcis.step("retail_selling", epc));
        String document = TestEpcis.document(events.stream()
                        .map(event -> TestEpcis.at(EpcisEvent.REGION_URN + "DE-HH", event)
                                .build())
                        .toList())
                .replace("\"ex\":", "\"jitrace\":\"urn:jitrace:epcis:\",\"ex\":");
        TestEpcis epcis = new TestEpcis(BRAND.admin);
        return TestEpcis.faults(epcis.ended(epcis.post(document)), "errors");
    }
}
