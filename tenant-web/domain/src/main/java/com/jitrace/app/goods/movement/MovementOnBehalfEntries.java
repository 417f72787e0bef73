package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.PackingStatement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The entries of a step that a brand records for its partners. docs/trace/trade.md lists them. */
record MovementOnBehalfEntries(MovementDraft draft, MovementAction action, EventRecorder.Event event) {
    /** The chain corrects only an entry that found its items in at most eight states, and the items of each case have a history of their own. */
    private static final int CASES_IN_ENTRY_MAX = 4;

    List<PlannedEntry> of(SelectionBrandShare share) {
        if (share.unit().isEmpty()) {
            return ofItems(action, event, share, share.items());
        }
        String unit = share.unit().get();
        PendingGoodsState.UnitState state = draft.goods.unit(unit).orElseThrow();
        return state.isTopmost()
                ? List.of(
                        entry(action, event, share, Optional.of(state.custody().custodian())))
                : offPallet(share, unit);
    }

    /** Buyers' returns, with an entry for each seller. */
    List<PlannedEntry> ofReturn(SelectionBrandShare share) {
        List<PlannedEntry> entries = new ArrayList<>();
        IndependentStepGroup.grouped(draft.reportedSellers.of(share.items()), ItemValueMap.Part::value)
                .forEach((seller, parts) -> share.with(
                                ItemListJoiner.joined(parts.stream().map(ItemValueMap.Part::items)))
                        .forEach(some -> entries.add(new PlannedEntry(
                                action,
                                event,
                                some,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                seller,
                                action.act()))));
        return entries;
    }

    /** An entry has the items of one partner, so that a reported sale has one seller. */
    private List<PlannedEntry> ofItems(
            MovementAction done, EventRecorder.Event when, SelectionBrandShare share, List<BatchItems> items) {
        List<PlannedEntry> entries = new ArrayList<>();
        IndependentStepGroup.grouped(draft.goods.states(items), part -> draft.goods.bestKnownCustody(part.value()))
                .forEach((custody, parts) -> correctablePortions(parts)
                        .flatMap(portion -> share.with(portion).stream())
                        .forEach(some -> entries.add(entry(done, when, some, Optional.of(custody.custodian())))));
        return entries;
    }

    private static Stream<List<BatchItems>> correctablePortions(List<ItemValueMap.Part<ItemState>> parts) {
        Map<String, Integer> cases = new HashMap<>();
        parts.forEach(part -> cases.putIfAbsent(part.ref() + part.value().unit(), cases.size()));
        return IndependentStepGroup.grouped(
                        parts,
                        part -> cases.getOrDefault(part.ref() + part.value().unit(), 0) / CASES_IN_ENTRY_MAX)
                .values()
                .stream()
                .map(some -> ItemListJoiner.joined(some.stream().map(ItemValueMap.Part::items)));
    }

    private List<PlannedEntry> offPallet(SelectionBrandShare share, String unit) {
        boolean goesOn = action instanceof MovementAction.Ship;
        EventRecorder.Event back = goesOn ? withoutPlace(AuthorisableAct.RECEIVE, Optional.empty()) : event;
        List<PlannedEntry> entries =
                new ArrayList<>(ofItems(new MovementAction.Receive(true), back, share, draft.goods.contents(unit)));
        String repacked = repack(share, unit, entries);
        if (goesOn) {
            entries.add(entry(action, event, share.of(EventGoods.unit(repacked), share.count()), Optional.empty()));
        }
        return entries;
    }

    /** Adds the packings, innermost first, and returns the id of the new unit. */
    private String repack(SelectionBrandShare share, String unit, List<PlannedEntry> entries) {
        List<String> inner = draft.goods
                .unitsIn(unit)
                .filter(one -> !draft.goods.contents(one).isEmpty())
                .map(one -> repack(share, one, entries))
                .sorted()
                .toList();
        String id = Objects.requireNonNull(draft.repacked.get(unit));
        for (PackingStatement.Contents contents : PlannedEntry.portions(draft.goods.itemsIn(unit), inner)) {
            Optional<String> label = draft.takeLabel(id);
            entries.add(new PlannedEntry(
                    MovementAction.Pack.into(id),
                    withoutPlace(AuthorisableAct.PACK, label.map(number -> CanonicalJson.EMPTY.with("sscc", number))),
                    share.of(EventGoods.unit(id), share.count()),
                    Optional.of(contents),
                    label,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    action.act()));
        }
        return id;
    }

    private EventRecorder.Event withoutPlace(AuthorisableAct act, Optional<CanonicalJson> document) {
        return new EventRecorder.Event(act, Optional.empty(), event.at(), document);
    }

    private PlannedEntry entry(
            MovementAction done, EventRecorder.Event when, SelectionBrandShare share, Optional<PartyId> from) {
        return new PlannedEntry(
                done,
                when,
                share,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                from.map(PartyId::value),
                Optional.empty(),
                action.act());
    }
}
