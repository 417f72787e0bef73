package com.jitrace.app.sync.projection;

import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.sync.readmodel.ReadModelWriter;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.UnitEvent;
import com.jitrace.app.sync.readmodel.Units;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.hibernate.Session;

/** Applies one certified statement to the states and journeys of items and units, as far as this organisation may see them. */
final class Journal {
    /**
     * What an entry does, without the goods.
     *
     * @param from the custodian in whose place a brand ships, or ""
     * @param to the addressee, or ""
     * @param packing the unit named by a packing entry, or ""
     * @param ownerKey the key named by an entry about ownership, or ""
     */
    record Step(String act, String from, String to, String packing, String ownerKey, Details details) {
        Step(String act, String to, String packing, Details details) {
            this(act, "", to, packing, "", details);
        }

        static Step of(String act, Details details) {
            return new Step(act, "", "", details);
        }

        String region() {
            return details.place().map(Place::region).orElse("");
        }
    }

    private final ReadModel model;
    private final Session session;
    private final Visibility slice;
    private final EntryPosition line;
    private final Units units;
    private final SumWriter sums;
    private final Map<String, Optional<RecallFlag>> warnings = new HashMap<>();
    private final SeenOfEntry seen = new SeenOfEntry();
    private int part;
    private int flags;

    Journal(ReadModel model, Session session, Visibility slice, EntryPosition line, SumWriter sums) {
        this.sums = sums;
        this.model = model;
        this.session = session;
        this.slice = slice;
        this.line = line;
        this.units = new Units(session);
    }

    EntryPosition line() {
        return line;
    }

    SeenOfEntry seen() {
        return seen;
    }

    Units units() {
        return units;
    }

    /**
     * Changes items of a batch and adds the step to their journeys. Of items that this organisation may not see, only the unit is updated: the
     * organisation may receive that unit later, and must then know its contents.
     *
     * @param via the moved unit that contains the items, or "" when the entry names the items
     * @param spans ascending and disjoint
     */
    void items(Step step, String via, String ref, List<Run.Span> spans, UnaryOperator<ItemState> after) {
        boolean all = slice.own().contains(line.author())
                || slice.own().contains(step.to())
                || model.batch(session, ref).isPresent();
        new ReadModelWriter(session).eachGroup(ref, spans, (touched, some) -> {
            List<Run> runs = touched.runs();
            for (Run.Span span : some) {
                for (Run run : Run.within(runs, span.first(), span.last())) {
                    if (!run.state().unit().isEmpty()
                            && after.apply(run.state()).unit().isEmpty()) {
                        copyRecallFromUnit(ref, run);
                    }
                    if (all || slice.holds(run.state())) {
                        ItemEvent event = event(step, via, ref, run);
                        session.persist(event);
                        seen.items(ref, run);
                        sums.changed(ref, run, after.apply(run.state()), event.happenedAt());
                    }
                }
            }
            touched.change(
                    some,
                    state -> all || slice.holds(state)
                            ? after.apply(state)
                            : state.withUnit(after.apply(state).unit()));
        });
    }

    /** The ranges that an entry names, ascending and disjoint as the chain demands. */
    static List<Run.Span> spans(BatchItems items) {
        return items.ranges().ranges().stream()
                .map(range -> new Run.Span(range.first(), range.last()))
                .toList();
    }

    private ItemEvent event(Step step, String via, String ref, Run run) {
        Optional<Place> place = step.details().place();
        ItemEvent.Circumstances circumstances = new ItemEvent.Circumstances(
                step.details().at().orElse(0L),
                place.map(Place::country).orElse(""),
                place.map(Place::region).orElse(""),
                place.flatMap(Place::open).orElse(""));
        ItemEvent.Id id = new ItemEvent.Id(line.leaf(), part++);
        return new ItemEvent(id, ref, run.first(), run.last(), step.act(), line.author(), step.to())
                .of(line.entry(), step.packing(), via)
                .naming(step.ownerKey())
                .inPlaceOf(step.from())
                .found(run.state())
                .at(circumstances, line.height(), line.time());
    }

    /** Items taken out of a recalled unit stay recalled. */
    private void copyRecallFromUnit(String ref, Run run) {
        warnings.computeIfAbsent(
                        run.state().unit(), unit -> units.recalls(unit).stream().findFirst())
                .ifPresent(flag -> {
                    RecallFlag.Target items = new RecallFlag.Target("items", ref, run.first(), run.last());
                    session.persist(flag.about(nextFlag(), items));
                });
    }

    RecallFlag.Id nextFlag() {
        return new RecallFlag.Id(line.leaf(), flags++);
    }

    /** Adds a step to a unit's history; call it before the unit is changed, because the step stores the state before the entry. */
    void unit(Step step, PackedUnit unit) {
        session.persist(
                new UnitEvent(new UnitEvent.Id(line.leaf(), unit.id()), step.act(), line.author(), step.to(), unit)
                        .of(line.entry(), line.time()));
        unit.touched(line.leaf());
        seen.about(unit.id());
    }
}
