package com.jitrace.app.supply.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.List;
import org.junit.jupiter.api.Test;

class GateScanTest {
    @Test
    void measurementsInTheOlderFormAreReadAsJson() {
        CanonicalJson value = CanonicalJson.EMPTY.with("name", "a}, {b").with("value", "1");
        String stored = new com.jitrace.chain.entry.Json.Array(List.of(value, value)).toString();
        assertThat(SpecificationDeviation.objects(GateScan.asJson(stored))).containsExactly(value, value);
    }
}
