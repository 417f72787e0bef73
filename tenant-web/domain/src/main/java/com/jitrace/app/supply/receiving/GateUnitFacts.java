package com.jitrace.app.supply.receiving;

import com.jitrace.app.supply.decision.GatePartUnit;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.decision.GateUnitDecision;
import com.jitrace.app.supply.decision.ScannedUnitFacts;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.app.text.IndexSpan;
import java.util.List;
import java.util.stream.Stream;

/**
 * A unit with each of its parts.
 *
 * @param foreign contents that are no parts of this organisation
 */
record GateUnitFacts(
        String id, GateScanFacts.Whereabouts where, List<GatePartFacts> parts, List<ScannedUnitFacts.Stretch> foreign) {
    /** Adds earlier decisions. Parts that have left an arriving unit show that a gate has just taken it in, opened it or sent it back. */
    GateUnitFacts completed(GatePartStateRepository gatePartStateRepository, long height) {
        List<GatePartFacts> now = gatePartStateRepository.complete(parts, height);
        GateScanFacts.Whereabouts moved = now.stream()
                .map(part -> part.facts().where())
                .filter(one -> where == GateScanFacts.Whereabouts.ARRIVING
                        && one != GateScanFacts.Whereabouts.ARRIVING_IN_UNIT)
                .map(one -> one == GateScanFacts.Whereabouts.ARRIVING ? GateScanFacts.Whereabouts.HERE : one)
                .findFirst()
                .orElse(where);
        return new GateUnitFacts(id, moved, now, foreign);
    }

    GateUnitFacts with(List<GatePartFacts> newer) {
        return new GateUnitFacts(id, where, newer, foreign);
    }

    ScannedUnitFacts facts() {
        return new ScannedUnitFacts(
                id,
                where,
                Stream.concat(
                                parts.stream()
                                        .map(part -> new ScannedUnitFacts.Stretch(
                                                part.item().ref(),
                                                new IndexSpan(
                                                        part.item().index(),
                                                        part.item().index()),
                                                part.allFacts())),
                                foreign.stream())
                        .toList());
    }

    /** The unit for a decision, with the parts that must not come in. */
    GatePartUnit arrival(GatePartNumberCoverage expected) {
        ScannedUnitFacts facts = facts();
        return new GatePartUnit(
                id, facts.count(), GateUnitDecision.of(facts, expected).troubles());
    }

    List<GatePartFacts> good(GatePartNumberCoverage expected) {
        return parts.stream()
                .filter(part -> part.ownReasons(expected).isEmpty())
                .toList();
    }
}
