package com.jitrace.app.supply.decision;

import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.text.IndexSpan;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A gate's decision about a unit. The chain receives a unit only as a whole, so it is accepted only when all its parts are. Like {@link
 * GateDecision}, it depends only on facts and the gate's settings.
 *
 * @param troubles parts that must not come in; neighbours with the same reasons are joined
 */
public record GateUnitDecision(GateDecision decision, List<GatePartUnit.FaultyRange> troubles) {
    public GateUnitDecision {
        troubles = List.copyOf(troubles);
    }

    public static GateUnitDecision of(ScannedUnitFacts unit, GatePartNumberCoverage expected) {
        Optional<GateRefusalReason> own = own(unit);
        if (own.isPresent()) {
            return new GateUnitDecision(GateDecision.because(List.of(own.get())), List.of());
        }
        List<GatePartUnit.FaultyRange> troubles = new ArrayList<>();
        Set<GateRefusalReason> all = EnumSet.noneOf(GateRefusalReason.class);
        for (ScannedUnitFacts.Stretch stretch : unit.parts()) {
            List<GateRefusalReason> reasons =
                    GateDecision.of(loose(stretch.facts()), expected).reasons();
            if (!reasons.isEmpty()) {
                all.addAll(reasons);
                add(troubles, new GatePartUnit.FaultyRange(stretch.ref(), stretch.span(), reasons));
            }
        }
        return new GateUnitDecision(GateDecision.because(all), troubles);
    }

    private static Optional<GateRefusalReason> own(ScannedUnitFacts unit) {
        if (unit.parts().isEmpty()) {
            return Optional.of(GateRefusalReason.EMPTY_UNIT);
        }
        return switch (unit.where()) {
            case ARRIVING -> Optional.empty();
            case ARRIVING_IN_UNIT -> Optional.of(GateRefusalReason.IN_UNIT);
            case HERE, BUILT_IN -> Optional.of(GateRefusalReason.ALREADY_RECEIVED);
            case ELSEWHERE -> Optional.of(GateRefusalReason.NOT_ADDRESSED);
            case ENDED -> Optional.of(GateRefusalReason.CANCELLED);
        };
    }

    /** The parts inside arrive with the unit, so being packed is no reason against them. */
    private static GateScanFacts loose(GateScanFacts facts) {
        return facts instanceof GateScanFacts.Known known && known.where() == GateScanFacts.Whereabouts.ARRIVING_IN_UNIT
                ? known.at(GateScanFacts.Whereabouts.ARRIVING)
                : facts;
    }

    private static void add(List<GatePartUnit.FaultyRange> troubles, GatePartUnit.FaultyRange next) {
        int end = troubles.size() - 1;
        GatePartUnit.FaultyRange before = end < 0 ? null : troubles.get(end);
        if (before != null
                && before.ref().equals(next.ref())
                && before.reasons().equals(next.reasons())
                && before.span().last() + 1 == next.span().first()) {
            troubles.set(
                    end,
                    new GatePartUnit.FaultyRange(
                            next.ref(),
                            new IndexSpan(before.span().first(), next.span().last()),
                            next.reasons()));
        } else {
            troubles.add(next);
        }
    }
}
