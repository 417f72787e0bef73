package com.jitrace.app.supply.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateVerdictKind;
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

    @Test
    void aPartThatWasPutAsideWithTheReasonOfARejectionAwaitsItsRecord() {
        for (GateRefusalReason stored : List.of(GateRefusalReason.UNKNOWN, GateRefusalReason.NOT_ADDRESSED)) {
            assertThat(GateScan.reasons(GateVerdictKind.QUARANTINE, stored.name()))
                    .containsExactly(GateRefusalReason.AWAITS_RECORD);
            assertThat(GateScan.reasons(GateVerdictKind.REJECT, stored.name())).containsExactly(stored);
        }
        assertThat(GateScan.reasons(GateVerdictKind.QUARANTINE, "UNKNOWN ACCEPTED_OFFLINE"))
                .containsExactly(GateRefusalReason.UNKNOWN, GateRefusalReason.ACCEPTED_OFFLINE);
    }
}
