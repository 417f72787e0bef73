package com.jitrace.app.supply.receiving;

import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the gates remember of one part.
 *
 * @param scan id of the newest decision, or ""
 */
record GatePartState(
        GatePartStatus state,
        List<GateRefusalReason> reasons,
        Sample sample,
        List<SpecificationDeviation> findings,
        String scan) {
    static final GatePartState UNSEEN = new GatePartState(GatePartStatus.UNSEEN, List.of(), Sample.NONE, List.of(), "");

    enum Sample {
        NONE,
        DUE,
        PASSED,
        FAILED;

        boolean isMeasured() {
            return this == PASSED || this == FAILED;
        }
    }

    GatePartState with(Sample next) {
        return new GatePartState(state, reasons, next, findings, scan);
    }

    GatePartState and(List<SpecificationDeviation> more) {
        return more.isEmpty()
                ? this
                : new GatePartState(
                        state,
                        reasons,
                        sample,
                        Stream.concat(findings.stream(), more.stream())
                                .distinct()
                                .toList(),
                        scan);
    }

    /** The reasons that no further scan or measurement takes away. */
    List<GateRefusalReason> lasting() {
        return Stream.concat(
                        reasons.stream().filter(GateRefusalReason::isLasting),
                        findings.stream().map(SpecificationDeviation::reason))
                .toList();
    }
}
