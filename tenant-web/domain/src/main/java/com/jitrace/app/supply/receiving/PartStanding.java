package com.jitrace.app.supply.receiving;

import com.jitrace.app.supply.decision.Finding;
import com.jitrace.app.supply.decision.PartState;
import com.jitrace.app.supply.decision.Reason;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the gates remember of one part.
 *
 * @param scan id of the newest decision, or ""
 */
record PartStanding(PartState state, List<Reason> reasons, Sample sample, List<Finding> findings, String scan) {
    static final PartStanding UNSEEN = new PartStanding(PartState.UNSEEN, List.of(), Sample.NONE, List.of(), "");

    enum Sample {
        NONE,
        DUE,
        PASSED
    }

    PartStanding with(Sample next) {
        return new PartStanding(state, reasons, next, findings, scan);
    }

    PartStanding and(List<Finding> more) {
        return more.isEmpty()
                ? this
                : new PartStanding(
                        state,
                        reasons,
                        sample,
                        Stream.concat(findings.stream(), more.stream())
                                .distinct()
                                .toList(),
                        scan);
    }

    /** The reasons that no further scan or measurement takes away. */
    List<Reason> lasting() {
        return Stream.concat(
                        reasons.stream().filter(Reason::isLasting),
                        findings.stream().map(Finding::reason))
                .toList();
    }
}
