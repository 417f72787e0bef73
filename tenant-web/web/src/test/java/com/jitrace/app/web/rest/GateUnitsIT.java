package com.jitrace.app.web.rest;

import static com.jitrace.app.web.rest.TestGate.assertDecision;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The receiving gate judges a case by everything in it. */
class GateUnitsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner SUPPLIER = BRAND.partner();

    private final Batch parts = BRAND.released(BRAND.product("Boxed bolt"), 4);
    private final TestGate gate = TestGate.open(BRAND, parts.product());

    @Test
    void aUnitIsPutAsideWithThePartsThatKeepItOutNamed() {
        String label = "340123450000007023";
        String unit = delivered(label);
        BRAND.clerk.post("holds", parts.items(1, 2).and("reason", "scratches")).expect(200);
        assertDecision(gate.scan(label), "QUARANTINE", "ON_HOLD");
        JsonObject refused = gate.scan(unit);
        assertDecision(refused, "QUARANTINE", "ON_HOLD");
        assertThat(refused.getInt("parts")).isEqualTo(4);
        assertThat(Reply.rows(refused, "troubles"))
                .containsExactly(Body.of("items", parts.ref() + "/1-2")
                        .and("reasons", List.of("ON_HOLD"))
                        .json());

        assertDecision(gate.scan("340123450000007030"), "REJECT", "UNKNOWN");
    }

    @Test
    void aUnitComesInAsAWholeAndOnce() {
        String label = "340123450000007016";
        String unit = delivered(label);
        assertDecision(gate.scan(parts.code(0)), "QUARANTINE", "IN_UNIT");
        Body material = Body.of("name", "material").and("words", "1.4301");
        BRAND.admin
                .post("parts/" + parts.product(), Body.of("tracing", "PIECE").and("characteristics", List.of(material)))
                .expect(200);
        TestGate everySecond = TestGate.open(
                BRAND, parts.product(), Body.of("sampling", "EVERY").and("n", 2));
        assertDecision(everySecond.scan(label), "QUARANTINE", "SAMPLE_IN_UNIT");

        JsonObject accepted = gate.scan("]C100" + label);
        assertDecision(accepted, "ACCEPT");
        assertThat(accepted.getString("unit")).isEqualTo(unit);
        assertDecision(gate.scan(parts.code(1)), "REJECT", "ALREADY_RECEIVED");
        assertDecision(gate.scan(label), "REJECT", "ALREADY_RECEIVED");
        APPLICATION.settleAndPublish();
        assertThat(gate.standing(accepted)).isEqualTo("FINAL");
        assertThat(parts.acts(3)).containsSubsequence("pack", "ship", "receive");
        assertDecision(gate.scan(parts.code(2)), "REJECT", "ALREADY_RECEIVED");

        assertDecision(gate.putAside(accepted, "soaked"), "QUARANTINE", "PUT_ASIDE");
        assertThat(BRAND.clerk.get("holds").text()).contains("soaked");
        BRAND.admin.record("unpackings", parts.all().and("from", unit).in("DE-BY"));
        assertDecision(gate.scan(label), "REJECT", "EMPTY_UNIT");
    }

    /** The supplier packs the parts under this label and ships them to the brand; returns the unit's id. */
    private String delivered(String label) {
        SUPPLIER.holds(parts.all());
        String unit = SUPPLIER.distributor
                .record("packings", parts.all().and("sscc", label).in(TestPartner.REGION))
                .getString("unit");
        SUPPLIER.delivers(Body.of("unit", unit));
        return unit;
    }
}
