package com.jitrace.app.supply.receiving;

import com.jitrace.app.supply.decision.PartUnit;
import com.jitrace.app.supply.decision.ScanFacts;
import com.jitrace.app.supply.decision.UnitDecision;
import com.jitrace.app.supply.decision.UnitFacts;
import com.jitrace.app.supply.gate.GatePartNumbers;
import com.jitrace.app.sync.readmodel.Run;
import java.util.List;
import java.util.stream.Stream;

/**
 * A unit with each of its parts.
 *
 * @param foreign contents that are no parts of this organisation
 */
record GateUnitFacts(
        String id, ScanFacts.Whereabouts where, List<GatePartFacts> parts, List<UnitFacts.Stretch> foreign) {
    /** Adds earlier decisions. Parts that have left an arriving unit show that a gate has just taken it in, opened it or sent it back. */
    GateUnitFacts completed(GateMemoryRepository memory, long height) {
        List<GatePartFacts> now = memory.complete(parts, height);
        ScanFacts.Whereabouts moved = now.stream()
                .map(part -> part.facts().where())
                .filter(one -> where == ScanFacts.Whereabouts.ARRIVING && one != ScanFacts.Whereabouts.ARRIVING_IN_UNIT)
                .map(one -> one == ScanFacts.Whereabouts.ARRIVING ? ScanFacts.Whereabouts.HERE : one)
                .findFirst()
                .orElse(where);
        return new GateUnitFacts(id, moved, now, foreign);
    }

    UnitFacts facts() {
        return new UnitFacts(
                id,
                where,
                Stream.concat(
                                parts.stream()
                                        .map(part -> new UnitFacts.Stretch(
                                                part.item().ref(),
                                                new Run.Span(
                                                        part.item().index(),
                                                        part.item().index()),
                                                part.allFacts())),
                                foreign.stream())
                        .toList());
    }

    /** The unit for a decision, with the parts that must not come in. */
    PartUnit arrival(GatePartNumbers expected) {
        UnitFacts facts = facts();
        return new PartUnit(id, facts.count(), UnitDecision.of(facts, expected).troubles());
    }

    List<GatePartFacts> good(GatePartNumbers expected) {
        return parts.stream()
                .filter(part -> part.ownReasons(expected).isEmpty())
                .toList();
    }
}
