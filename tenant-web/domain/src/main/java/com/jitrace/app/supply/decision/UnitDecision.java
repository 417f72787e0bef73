package com.jitrace.app.supply.decision;

import com.jitrace.app.supply.gate.GatePartNumbers;
import com.jitrace.app.sync.readmodel.Run;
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
public record UnitDecision(GateDecision decision, List<PartUnit.FaultyRange> troubles) {
    public UnitDecision {
        troubles = List.copyOf(troubles);
    }

    public static UnitDecision of(UnitFacts unit, GatePartNumbers expected) {
        Optional<GateRefusalReason> own = own(unit);
        if (own.isPresent()) {
            return new UnitDecision(GateDecision.because(List.of(own.get())), List.of());
        }
        List<PartUnit.FaultyRange> troubles = new ArrayList<>();
        Set<GateRefusalReason> all = EnumSet.noneOf(GateRefusalReason.class);
        for (UnitFacts.Stretch stretch : unit.parts()) {
            List<GateRefusalReason> reasons =
                    GateDecision.of(loose(stretch.facts()), expected).reasons();
            if (!reasons.isEmpty()) {
                all.addAll(reasons);
                add(troubles, new PartUnit.FaultyRange(stretch.ref(), stretch.span(), reasons));
            }
        }
        return new UnitDecision(GateDecision.because(all), troubles);
    }

    private static Optional<GateRefusalReason> own(UnitFacts unit) {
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
    private static ScanFacts loose(ScanFacts facts) {
        return facts instanceof ScanFacts.Known known && known.where() == ScanFacts.Whereabouts.ARRIVING_IN_UNIT
                ? known.at(ScanFacts.Whereabouts.ARRIVING)
                : facts;
    }

    private static void add(List<PartUnit.FaultyRange> troubles, PartUnit.FaultyRange next) {
        int end = troubles.size() - 1;
        PartUnit.FaultyRange before = end < 0 ? null : troubles.get(end);
        if (before != null
                && before.ref().equals(next.ref())
                && before.reasons().equals(next.reasons())
                && before.span().last() + 1 == next.span().first()) {
            troubles.set(
                    end,
                    new PartUnit.FaultyRange(
                            next.ref(),
                            new Run.Span(before.span().first(), next.span().last()),
                            next.reasons()));
        } else {
            troubles.add(next);
        }
    }
}
