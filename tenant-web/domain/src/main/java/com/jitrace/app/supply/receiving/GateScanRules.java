package com.jitrace.app.supply.receiving;

import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GatePartUnit;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.decision.GateUnitDecision;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.supply.specification.Specification;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides about one scan under the gates' lock, and counts the sample; the caller stores the result.
 *
 * @param refused whether a rule for movements refuses the receipt
 */
record GateScanRules(GateSampler sample, GatePartNumberCoverage expected, GateScanInput scan, boolean refused) {
    /**
     * The result.
     *
     * @param parts those whose standing changes
     * @param toMeasure how many parts of a unit must still be measured
     */
    record Ruling(
            GateDecision decision, List<GatePartFacts> parts, List<SpecificationDeviation> findings, long toMeasure) {
        static Ruling only(GateDecision decision) {
            return new Ruling(decision, List.of(), List.of(), 0);
        }
    }

    /** The specification, if the part must be measured before anything is decided. */
    Optional<Specification> question(GatePartFacts part) {
        return scan.offline() == GateScanInput.Offline.NOTHING && isUnmeasuredSample(part)
                ? sample.demanded(part.item().product())
                : Optional.empty();
    }

    private boolean isUnmeasuredSample(GatePartFacts part) {
        GatePartState standing = part.standing();
        if (scan.measured().isPresent()
                || standing.sample() == GatePartState.Sample.PASSED
                || !part.ownReasons(expected).isEmpty()) {
            return false;
        }
        if (!part.unit().isEmpty()) {
            return standing.reasons().contains(GateRefusalReason.SAMPLE_IN_UNIT);
        }
        return standing.sample() == GatePartState.Sample.DUE || sample.missing(List.of(part)) > 0;
    }

    Ruling of(GatePartFacts before) {
        if (scan.offline() == GateScanInput.Offline.LET_IN && before.unit().isEmpty() && isUnmeasuredSample(before)) {
            return sampleLetInOffline(before);
        }
        List<SpecificationDeviation> measured = new ArrayList<>();
        GatePartState standing = before.standing();
        Optional<Specification> demanded =
                scan.measured().flatMap(values -> sample.demanded(before.item().product()));
        if (demanded.isPresent()) {
            demanded.get()
                    .compare(scan.measured().orElseThrow())
                    .deviations()
                    .forEach(one -> measured.add(new SpecificationDeviation(false, one)));
            standing = standing.and(measured)
                    .with(measured.isEmpty() ? GatePartState.Sample.PASSED : GatePartState.Sample.NONE);
        }
        GatePartFacts part = before.with(standing);
        GateDecision decision = unlessRefused(part.decision(expected)
                        .and(measured.stream()
                                .map(SpecificationDeviation::reason)
                                .toList()))
                .after(scan.offline());
        if (decision.isAccepted()) {
            sample.count(List.of(part));
        }
        boolean changes = switch (part.facts().where()) {
            case ARRIVING -> true;
            case ARRIVING_IN_UNIT -> demanded.isPresent();
            case ELSEWHERE -> !measured.isEmpty() && standing.state() != GatePartStatus.RETURNED;
            case HERE, BUILT_IN, ENDED -> false;
        };

        return new Ruling(
                decision,
                changes ? List.of(part.becomes(decision.state(), decision.reasons())) : List.of(),
                part.facts().where().isPastTheGate() ? measured : standing.findings(),
                0);
    }

    /** The rules are about a receipt, so they count only when nothing else keeps the goods out. */
    private GateDecision unlessRefused(GateDecision decision) {
        return refused && decision.isAccepted() ? decision.and(List.of(GateRefusalReason.AGAINST_RULE)) : decision;
    }

    /** It is counted at once, or the sample would fall on every part that the device let in after it. */
    private Ruling sampleLetInOffline(GatePartFacts part) {
        if (part.standing().sample() != GatePartState.Sample.DUE) {
            sample.count(List.of(part));
        }
        GateDecision decision = GateDecision.because(List.of(GateRefusalReason.ACCEPTED_OFFLINE));
        return new Ruling(
                decision,
                List.of(part.with(part.standing().with(GatePartState.Sample.DUE))
                        .becomes(GatePartStatus.MEASURE, decision.reasons())),
                List.of(),
                0);
    }

    Ruling of(GateUnitFacts unit) {
        GateDecision contents = GateUnitDecision.of(unit.facts(), expected).decision();
        if (unit.where() != GateScanFacts.Whereabouts.ARRIVING) {
            return Ruling.only(contents.after(scan.offline()));
        }
        long missing = sample.missing(unit.good(expected));
        GateDecision decision = unlessRefused(
                        contents.and(missing > 0 ? List.of(GateRefusalReason.SAMPLE_IN_UNIT) : List.of()))
                .after(scan.offline());
        if (decision.isAccepted()) {
            sample.count(unit.parts());
        }
        List<GateRefusalReason> shared = decision.reasons().stream()
                .filter(reason -> !contents.reasons().contains(reason))
                .toList();
        List<GatePartFacts> parts = unit.parts().stream()
                .map(part -> part.becomes(
                        decision.state(),
                        GateDecision.because(part.ownReasons(expected))
                                .and(shared)
                                .reasons()))
                .toList();
        return new Ruling(
                decision,
                parts,
                parts.stream()
                        .flatMap(part -> part.standing().findings().stream())
                        .distinct()
                        .limit(GatePartUnit.TROUBLES_MAX)
                        .toList(),
                missing);
    }
}
