package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The forms of scans and of their answers, on which devices at gates rely. */
@Tag("deep-rest")
class GateScanFormsIT {
    private static final TestBrand BRAND = TestBrand.shared();

    private final TestGate gate = TestGate.open(BRAND, BRAND.product("Pin"));

    @Test
    void oneFaultyScanRefusesItsBatchWithTheCodeOfItsFault() {
        Body scan = Body.of("code", "");
        Body length = Body.of("name", "length");
        assertThat(refusalOf(Body.EMPTY)).isEqualTo("FIELD_MISSING");
        assertThat(refusalOf("text")).isEqualTo("FIELD_FORM");
        assertThat(refusalOf(Body.of("code", "x".repeat(501)))).isEqualTo("CODE");
        assertThat(refusalOf(scan.and("id", "a b"))).isEqualTo("ID");
        assertThat(refusalOf(scan.and("at", Long.MAX_VALUE))).isEqualTo("FIELD_FORM");
        assertThat(refusalOf(scan.and("measured", "10"))).isEqualTo("MEASURED");
        assertThat(refusalOf(scan.and("measured", List.of("10")))).isEqualTo("MEASURED");
        assertThat(refusalOf(scan.and("measured", List.of(length.and("value", 10)))))
                .isEqualTo("FIELD_FORM");
        for (Object scans : List.of("text", List.of(), Collections.nCopies(101, scan))) {
            assertThat(BRAND.clerk.post(gate.scans(), Body.of("scans", scans)).problem(400))
                    .isEqualTo("SCANS");
        }
        assertThat(BRAND.clerk.list(gate.scans())).isEmpty();
    }

    @Test
    void aDecisionHasItsFieldsWhenItIsMadeAndWhenItIsRead() {
        List<String> always = List.of(
                "id",
                "client",
                "gate",
                "place",
                "code",
                "item",
                "decision",
                "reasons",
                "goodSample",
                "words",
                "overrules",
                "document",
                "submission",
                "scannedAt",
                "decidedAt",
                "by",
                "product");
        assertThat(gate.scan("").keySet())
                .containsAll(always)
                .filteredOn(key -> !always.contains(key))
                .containsOnly("deviations", "toMeasure", "keyboard", "again");
        assertThat(BRAND.clerk.list(gate.scans()).getFirst().keySet())
                .containsAll(always)
                .filteredOn(key -> !always.contains(key))
                .containsOnly("measured", "standing", "chainReason");
    }

    private String refusalOf(Object faulty) {
        return BRAND.clerk
                .post(gate.scans(), Body.of("scans", List.of(Body.of("code", ""), faulty)))
                .problem(400);
    }
}
