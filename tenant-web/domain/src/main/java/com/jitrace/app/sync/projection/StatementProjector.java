package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.UnitHistoryStep;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.sync.routing.EntryPosition;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Applies one certified statement to the states and journeys of items and units, as far as this organisation may see them. */
final class StatementProjector {
    /**
     * What an entry does, without the goods.
     *
     * @param from the custodian in whose place a brand ships, or ""
     * @param to the addressee, or ""
     * @param packing the unit named by a packing entry, or ""
     * @param ownerKey the key named by an entry about ownership, or ""
     */
    record Step(String act, PartyId from, PartyId to, String packing, String ownerKey, EventDetails details) {
        Step(String act, PartyId to, String packing, EventDetails details) {
            this(act, PartyId.NONE, to, packing, "", details);
        }

        static Step of(String act, EventDetails details) {
            return new Step(act, PartyId.NONE, "", details);
        }

        String region() {
            return details.place().map(EventPlace::region).orElse("");
        }
    }

    private final BlockChanges rows;

    private final ChainVisibility slice;
    private final EntryPosition line;
    private final ProjectionRepository projectionRepository;
    private final UnitRepository unitRepository;
    private final VisibleEntryCollector seen = new VisibleEntryCollector();
    private final StatementBookkeeper book;
    private int part;
    private int flags;

    StatementProjector(
            ProjectionRepository projectionRepository,
            UnitRepository unitRepository,
            BlockChanges rows,
            ChainVisibility slice,
            EntryPosition line) {
        this.projectionRepository = projectionRepository;
        this.unitRepository = unitRepository;
        this.rows = rows;

        this.slice = slice;
        this.line = line;
        this.book = new StatementBookkeeper(rows, slice, line);
    }

    EntryPosition line() {
        return line;
    }

    VisibleEntryCollector seen() {
        return seen;
    }

    boolean isOwn(PartyId party) {
        return slice.own().contains(party);
    }

    StatementBookkeeper book() {
        return book;
    }

    UnitRepository units() {
        return unitRepository;
    }

    /**
     * Changes items of a batch and adds the step to their journeys. Of items that this organisation may not see, only the unit is updated. Queries
     * see the changes from the next entry on.
     *
     * @param via the moved unit that contains the items, or "" when the entry names the items
     * @param spans ascending and disjoint
     */
    void items(Step step, String via, BatchRef ref, List<IndexSpan> spans, UnaryOperator<ItemState> after) {
        boolean all = seesAll(step, ref);
        rows.runs().preload(ref, spans);
        for (IndexSpan span : spans) {
            for (ItemStateRun run : rows.runs().within(ref, span)) {
                ItemState next = after.apply(run.state());
                if (!run.state().unit().isEmpty() && next.unit().isEmpty()) {
                    copyRecallFromUnit(ref, run);
                }
                if (all || slice.holds(run.state())) {
                    rows.add(event(step, via, ref, run));
                    seen.items(ref, run);
                    book.changed(ref, run, next);
                }
            }
            rows.runs()
                    .change(
                            ref,
                            span,
                            state -> all || slice.holds(state)
                                    ? after.apply(state)
                                    : state.withUnit(after.apply(state).unit()));
        }
    }

    private boolean seesAll(Step step, BatchRef ref) {
        return slice.own().contains(line.author()) || slice.own().contains(step.to()) || rows.isOwn(ref);
    }

    /** Adds the step to the journeys of items that it does not change, because it packs or unpacks the unit around them. */
    void unchanged(Step step, String via, ItemRun items) {
        if (seesAll(step, items.ref()) || slice.holds(items.run().state())) {
            rows.add(event(step, via, items.ref(), items.run()));
            seen.items(items.ref(), items.run());
        }
    }

    /** The runs of items in a unit, at any depth, read so that {@link #items} needs no further query. */
    List<ItemRun> contents(String unit) {
        List<ItemRun> contents = units().contents(unit);
        rows.runs()
                .preload(contents.stream()
                        .map(row -> new BatchItems(
                                row.ref().value(),
                                IndexRanges.of(row.run().first(), row.run().last())))
                        .toList());
        return contents;
    }

    private ItemJourneyStep event(Step step, String via, BatchRef ref, ItemStateRun run) {
        Optional<EventPlace> place = step.details().place();
        ItemJourneyStep.Circumstances circumstances = new ItemJourneyStep.Circumstances(
                step.details().at().orElse(0L),
                place.map(EventPlace::country).orElse(""),
                place.map(EventPlace::region).orElse(""),
                place.flatMap(EventPlace::open).orElse(""));
        ItemJourneyStep.Id id = new ItemJourneyStep.Id(line.leaf(), part++);
        return new ItemJourneyStep(id, ref, run.first(), run.last(), step.act(), line.author(), step.to())
                .of(line.entry(), step.packing(), via)
                .naming(step.ownerKey())
                .inPlaceOf(step.from())
                .withDoc(step.details().doc().orElse(""))
                .found(run.state())
                .at(circumstances, line.height(), line.time());
    }

    /** Items taken out of a recalled unit stay recalled. */
    private void copyRecallFromUnit(BatchRef ref, ItemStateRun run) {
        rows.recallOf(run.state().unit()).ifPresent(flag -> {
            CertifiedRecall.Target items = new CertifiedRecall.Target("items", ref.value(), run.first(), run.last());
            rows.addCopy(flag.about(nextFlag(), items));
        });
    }

    CertifiedRecall.Id nextFlag() {
        return new CertifiedRecall.Id(line.leaf(), flags++);
    }

    /** Adds a step to a unit's history; call it before the unit is changed, because the step stores the state before the entry. */
    void unit(Step step, PackedUnit unit) {
        projectionRepository.insert(new UnitHistoryStep(
                        new UnitHistoryStep.Id(line.leaf(), unit.id()), step.act(), line.author(), step.to(), unit)
                .of(line.entry(), line.time()));
        unit.touched(line.leaf());
        seen.about(unit.id());
    }
}
