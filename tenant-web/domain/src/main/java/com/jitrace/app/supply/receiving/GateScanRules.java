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
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides about one scan under the gates' lock, and counts the sample; the caller stores the result.
 *
 * @param refused whether a rule for movements refuses the receipt
 */
record GateScanRules(GateSampler.AtGate sample, GatePartNumberCoverage expected, GateScanInput scan, boolean refused) {
    /**
     * The result.
     *
     * @param parts those whose standing changes
     * @param toMeasure how many parts of a unit must still be measured
     * @param nextPiece what to measure, if the next of them is given with the unit's label
     */
    record Ruling(
            GateDecision decision,
            List<GatePartFacts> parts,
            List<SpecificationDeviation> findings,
            long toMeasure,
            Optional<LotSample> sample,
            Optional<Specification> nextPiece) {
        static Ruling only(GateDecision decision) {
            return new Ruling(decision, List.of(), List.of(), 0, Optional.empty(), Optional.empty());
        }
    }

    /** @param unit with the parts that must not come in after this scan */
    record UnitRuling(GatePartUnit unit, Ruling ruling) {}

    /** The specification, if the part must be measured before anything is decided. */
    Optional<Specification> question(GatePartFacts part) {
        return scan.offline() == GateScanInput.Offline.NOTHING && isUnmeasuredSample(part)
                ? sample.demanded(part.item().product())
                : Optional.empty();
    }

    private boolean isUnmeasuredSample(GatePartFacts part) {
        GatePartState standing = part.standing();
        if (scan.measured().isPresent()
                || standing.sample().isMeasured()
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
        Optional<List<SpecificationDeviation>> measurement = measurement(before);
        List<SpecificationDeviation> measured = measurement.orElse(List.of());
        GatePartFacts part = measurement
                .map(found -> sample.withStops(List.of(count(before, found))).getFirst())
                .orElse(before);
        GatePartState standing = part.standing();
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
            case ARRIVING_IN_UNIT -> measurement.isPresent();
            case ELSEWHERE -> !measured.isEmpty() && standing.state() != GatePartStatus.RETURNED;
            case HERE, BUILT_IN, ENDED -> false;
        };

        return new Ruling(
                decision,
                changes ? List.of(part.becomes(decision.state(), decision.reasons())) : List.of(),
                part.facts().where().isPastTheGate() ? measured : standing.findings(),
                0,
                sample.sampleOf(List.of(part))
                        .filter(any -> part.isArriving())
                        .filter(lot -> measurement.isPresent() || lot.stopped()),
                Optional.empty());
    }

    /** The deviations of the scan's values; empty if it has no values. */
    private Optional<List<SpecificationDeviation>> measurement(GatePartFacts part) {
        return scan.measured()
                .flatMap(values -> sample.demanded(part.item().product())
                        .map(demanded -> demanded.compare(values).deviations().stream()
                                .map(one -> new SpecificationDeviation(false, one))
                                .toList()));
    }

    /** Counts a measurement towards the lot's sample, and returns the part with it. */
    private GatePartFacts count(GatePartFacts part, List<SpecificationDeviation> found) {
        GatePartState.Sample result = found.isEmpty() && part.standing().sample() != GatePartState.Sample.FAILED
                ? GatePartState.Sample.PASSED
                : GatePartState.Sample.FAILED;
        if (part.isArriving()) {
            sample.measured(part, result);
        }
        return part.with(part.standing().and(found).with(result));
    }

    /** The rules are about a receipt, so they count only when nothing else keeps the goods out. */
    private GateDecision unlessRefused(GateDecision decision) {
        return refused && decision.isAccepted() ? decision.and(List.of(GateRefusalReason.AGAINST_RULE)) : decision;
    }

    /** It is counted at once, or the measuring of every n-th part would fall on each one that the device let in after it. */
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
                0,
                Optional.empty(),
                Optional.empty());
    }

    UnitRuling of(GateUnitFacts scanned) {
        if (scanned.where() != GateScanFacts.Whereabouts.ARRIVING) {
            return new UnitRuling(
                    scanned.arrival(expected),
                    Ruling.only(GateUnitDecision.of(scanned.facts(), expected)
                            .decision()
                            .after(scan.offline())));
        }
        GateUnitFacts unit = withPieceMeasured(scanned);
        List<GatePartFacts> good = unit.good(expected);
        long missing = sample.missing(good);
        Optional<LotSample> lot = sample.sampleOf(unit.parts());
        GateDecision contents = lot.isPresent() && onlySamplesFailed(unit, good)
                ? GateDecision.because(List.of())
                : GateUnitDecision.of(unit.facts(), expected).decision();
        GateDecision decision = unlessRefused(
                        contents.and(missing > 0 ? List.of(GateRefusalReason.SAMPLE_IN_UNIT) : List.of()))
                .after(scan.offline());
        if (decision.isAccepted()) {
            sample.count(good);
        }
        List<GateRefusalReason> shared = decision.reasons().stream()
                .filter(reason -> !contents.reasons().contains(reason))
                .toList();
        List<GatePartFacts> parts =
                unit.parts().stream().map(part -> after(part, decision, shared)).toList();
        List<SpecificationDeviation> findings = parts.stream()
                .flatMap(part -> part.standing().findings().stream())
                .distinct()
                .limit(GatePartUnit.TROUBLES_MAX)
                .toList();
        Optional<Specification> nextPiece = sample.nextPiece(good)
                .filter(any -> missing > 0)
                .flatMap(piece -> sample.demanded(piece.item().product()));
        // each piece of a sample is a decision, which must not write the whole box again
        List<GatePartFacts> changed = scan.measured().isEmpty() || decision.isAccepted()
                ? parts
                : IntStream.range(0, parts.size())
                        .filter(at -> !parts.get(at)
                                .standing()
                                .equals(scanned.parts().get(at).standing()))
                        .mapToObj(parts::get)
                        .toList();
        return new UnitRuling(unit.arrival(expected), new Ruling(decision, changed, findings, missing, lot, nextPiece));
    }

    /** Values that come with the label of a box are those of one piece out of it. */
    private GateUnitFacts withPieceMeasured(GateUnitFacts unit) {
        return scan.measured()
                .flatMap(any -> sample.nextPiece(unit.good(expected)))
                .flatMap(piece -> measurement(piece).map(found -> count(piece, found)))
                .map(piece -> unit.with(sample.withStops(unit.parts().stream()
                        .map(part -> part.item().equals(piece.item()) ? piece : part)
                        .toList())))
                .orElse(unit);
    }

    /** A lot's plan allows some failures, so a box whose only bad pieces are failed samples comes in without them. */
    private boolean onlySamplesFailed(GateUnitFacts unit, List<GatePartFacts> good) {
        long failedSamples = unit.parts().stream()
                .filter(part -> part.standing().sample() == GatePartState.Sample.FAILED)
                .filter(part -> part.ownReasons(expected).stream().allMatch(GateRefusalReason::isLasting))
                .count();
        return unit.foreign().isEmpty()
                && !good.isEmpty()
                && good.size() + failedSamples == unit.parts().size()
                && sample.isOneLotOfPieces(unit.parts());
    }

    /** @param shared the reasons that concern the whole unit */
    private GatePartFacts after(GatePartFacts part, GateDecision ofUnit, List<GateRefusalReason> shared) {
        List<GateRefusalReason> own = part.ownReasons(expected);
        return ofUnit.isAccepted() && !own.isEmpty()
                ? part.loose().becomes(GatePartStatus.ASIDE, own)
                : part.becomes(
                        ofUnit.state(), GateDecision.because(own).and(shared).reasons());
    }
}
