package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Writes what was packed into a unit or taken out of it. */
final class PackingProjector {
    private final StatementProjector journal;
    private final BlockChanges rows;
    private final ProjectionRepository projectionRepository;

    PackingProjector(ProjectionRepository projectionRepository, StatementProjector journal, BlockChanges rows) {
        this.projectionRepository = projectionRepository;
        this.journal = journal;
        this.rows = rows;
    }

    void write(PackingStatement packing) {
        StatementProjector.Step step =
                new StatementProjector.Step(packing.type(), PartyId.NONE, packing.unit(), packing.details());
        PackedUnit unit = rows.unitToPack(packing.unit())
                .orElseGet(() -> new PackedUnit(packing.unit(), journal.line().author()));
        journal.unit(step, unit);
        projectionRepository.insertUnit(unit);
        ItemState.Custody held = journal.units().around(unit.id()).getLast().custody();
        boolean in = packing instanceof PackGoodsStatement;
        UnaryOperator<ItemState> after = state -> state.withStatus(ItemState.RELEASED)
                .withCustody(new ItemState.Custody(held.custodian(), held.addressee(), state.place()))
                .withUnit(in ? unit.id() : "");
        for (BatchItems items : packing.contents().items()) {
            journal.items(step, "", new BatchRef(items.batch()), ItemStateRun.spansOf(items), after);
        }
        if (!packing.contents().units().isEmpty()) {
            writeUnits(packing, step, held);
        }
    }

    private void writeUnits(PackingStatement packing, StatementProjector.Step step, ItemState.Custody held) {
        boolean in = packing instanceof PackGoodsStatement;
        List<String> ids = packing.contents().units();
        Map<String, List<ItemRun>> contents = journal.units().contentsOfEach(ids);
        Map<String, PackedUnit> units =
                journal.units().findAll(ids).stream().collect(Collectors.toMap(PackedUnit::id, unit -> unit));
        for (String id : ids) {
            PackedUnit inner = Objects.requireNonNull(units.get(id), id);
            contents.getOrDefault(id, List.of()).forEach(items -> journal.unchanged(step, id, items));
            journal.unit(step, inner);
            inner.packedInto(in ? packing.unit() : "");
            if (!in) {
                inner.heldAs(held);
            }
        }
    }
}
