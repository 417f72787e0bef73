package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the correction of one entry would take back, as far as the read model knows.
 *
 * @param goods those that no later entry has named; empty if there are none
 * @param pieces the items in these goods
 * @param movedOn the items for which the correction would be a mere remark
 */
record CorrectionImpact(
        ChainEntryReference entry,
        Optional<EventGoods> goods,
        ItemSet pieces,
        ItemSet movedOn,
        Optional<Restoration> restoration) {
    /**
     * The brand's order that follows the correction of a step for a partner. Such a step has several entries, of which the chain undoes only the last.
     * A partner also hears nothing of goods that were ordered away from it, until they are shipped to it again.
     */
    record Restoration(PartyId custodian, PartyId partner) {}

    CorrectionImpact(ChainEntryReference entry, Optional<EventGoods> goods, ItemSet pieces, ItemSet movedOn) {
        this(entry, goods, pieces, movedOn, Optional.empty());
    }

    static CorrectionImpact of(
            UnitRepository unitRepository,
            ReadModelQueries readModelQueries,
            ChainEntryReference entry,
            EventGoods named) {
        List<ItemJourneyStep> steps = readModelQueries.stepsOf(entry.toString());
        ItemSet all = ItemSet.of(steps.stream()
                .map(step -> ItemNumberRange.of(step.ref(), span(step)))
                .toList());
        if (named instanceof EventGoods.OfUnit unit) {
            boolean moved = !steps.isEmpty()
                    && unitRepository
                            .find(unit.unit())
                            .filter(known -> known.lastLeaf() > steps.getFirst().leafIndex())
                            .isPresent();
            return moved
                    ? new CorrectionImpact(entry, Optional.empty(), ItemSet.NONE, all)
                    : new CorrectionImpact(entry, Optional.of(named), all, ItemSet.NONE);
        }
        // the steps of one entry share their place in the log, so one look at each batch is enough
        Map<BatchRef, ItemJourneyStep> byBatch =
                steps.stream().collect(Collectors.toMap(ItemJourneyStep::ref, step -> step, (one, other) -> one));
        ItemSet movedOn = ItemSet.of(byBatch.values().stream()
                        .flatMap(step -> readModelQueries.touchedSince(step, Long.MAX_VALUE).stream()
                                .map(span -> ItemNumberRange.of(step.ref(), span)))
                        .toList())
                .and(all);
        return new CorrectionImpact(
                        entry, Optional.of(named), ItemSet.ofItems(((EventGoods.Loose) named).items()), ItemSet.NONE)
                .without(movedOn);
    }

    List<Statement> statements(EventDetails details) {
        List<Statement> statements = new ArrayList<>();
        goods.ifPresent(named -> {
            statements.add(new CorrectStatement(named, entry, details));
            restoration.ifPresent(back -> statements.add(new ShipStatement(
                    named,
                    back.partner().value(),
                    Optional.of(back.custodian().value()),
                    PlannedEntry.withoutPlace(details))));
        });
        return statements;
    }

    int items() {
        return pieces.count();
    }

    /** Leaves these items out; a unit is left out as a whole. */
    CorrectionImpact without(ItemSet others) {
        ItemSet out = pieces.and(others);
        ItemSet left = pieces.without(others);
        if (out.isEmpty()) {
            return this;
        } else if (left.isEmpty() || goods.orElseThrow() instanceof EventGoods.OfUnit) {
            return new CorrectionImpact(entry, Optional.empty(), ItemSet.NONE, movedOn.or(pieces));
        }
        boolean fits = left.stretches().size() <= ChainLimits.ENTRY_RANGES_MAX;
        return new CorrectionImpact(
                entry,
                fits ? Optional.of(new EventGoods.Loose(left.items())) : goods,
                left,
                movedOn.or(out),
                restoration);
    }

    private static IndexSpan span(ItemJourneyStep step) {
        return new IndexSpan(step.first(), step.last());
    }
}
