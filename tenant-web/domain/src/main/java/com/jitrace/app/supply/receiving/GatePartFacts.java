package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanFacts;
import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One part with all that a gate decides by: the chain's facts, its maker's values and earlier decisions.
 *
 * @param lot by which the sample is counted: the one that its maker wrote, else the chain's, else its batch of codes
 * @param sender the party that shipped it here, or "" when that is not known
 * @param unit the outermost unit around it, or ""
 * @param entered whether this organisation has signed its record for its supplier
 */
record GatePartFacts(
        GatePartItem item,
        String lot,
        PartyId sender,
        String unit,
        GateScanFacts.Known facts,
        GatePartState standing,
        boolean entered) {
    /** The facts with the lasting reasons; those say nothing about a part that is in. */
    GateScanFacts.Known allFacts() {
        return facts.where().isPastTheGate() ? facts : facts.with(standing.lasting());
    }

    GateDecision decision(GatePartNumberCoverage expected) {
        return GateDecision.of(allFacts(), expected);
    }

    /** The reasons against it when it arrives with its unit. */
    List<GateRefusalReason> ownReasons(GatePartNumberCoverage expected) {
        return decision(expected).reasons().stream()
                .filter(reason -> reason != GateRefusalReason.IN_UNIT)
                .toList();
    }

    boolean isArriving() {
        return facts.where() == GateScanFacts.Whereabouts.ARRIVING
                || facts.where() == GateScanFacts.Whereabouts.ARRIVING_IN_UNIT;
    }

    /** False once a gate has decided about its present delivery. */
    boolean isUndecided() {
        return !facts.where().isPastTheGate()
                && (standing.state() == GatePartStatus.UNSEEN || standing.state() == GatePartStatus.RETURNED);
    }

    GatePartFacts with(GatePartState next) {
        return new GatePartFacts(item, lot, sender, unit, facts, next, entered);
    }

    /** The same part after a hold was placed on it. */
    GatePartFacts held() {
        GateScanFacts.Warnings before = facts.warnings();
        return new GatePartFacts(
                item,
                lot,
                sender,
                unit,
                new GateScanFacts.Known(
                        facts.product(),
                        facts.where(),
                        facts.authorisedThen(),
                        facts.authorisedNow(),
                        new GateScanFacts.Warnings(before.recalled(), true, before.expired(), before.lasting())),
                standing,
                entered);
    }

    GatePartFacts loose() {
        return new GatePartFacts(item, lot, sender, "", facts, standing, entered);
    }

    /** A part that comes in leaves its findings behind: a person has answered for them. */
    GatePartFacts becomes(GatePartStatus state, List<GateRefusalReason> reasons) {
        return with(new GatePartState(
                state,
                reasons,
                standing.sample(),
                state == GatePartStatus.IN ? List.of() : standing.findings(),
                standing.scan()));
    }

    /** The parts as an entry names them. */
    static EventGoods goods(List<GatePartFacts> parts) {
        return new EventGoods.Loose(parts.stream()
                .map(GatePartFacts::item)
                .collect(Collectors.groupingBy(GatePartItem::ref, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(batch -> new BatchItems(
                        batch.getKey().value(),
                        IndexRanges.ofIndices(batch.getValue().stream()
                                .mapToInt(GatePartItem::index)
                                .sorted()
                                .toArray())))
                .toList());
    }
}
