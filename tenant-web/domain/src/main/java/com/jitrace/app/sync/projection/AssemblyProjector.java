package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.CountedPartsMovement;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.BatchItems;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Writes which parts were built into an item or taken out of it. An organisation that may see only one side, the parts or the item, gets the name of
 * the other side and the entry; the state of the other side stays as far as it knew it already.
 */
final class AssemblyProjector {
    private final ReadModelQueries readModelQueries;

    private final ChainVisibility slice;
    private final StatementProjector journal;
    private final PartQueries genealogy;

    private final ProjectionRepository projectionRepository;

    AssemblyProjector(
            ProjectionRepository projectionRepository,
            PartQueries partQueries,
            ReadModelQueries readModelQueries,
            ChainVisibility slice,
            StatementProjector journal) {
        this.projectionRepository = projectionRepository;

        this.readModelQueries = readModelQueries;

        this.slice = slice;
        this.journal = journal;
        this.genealogy = partQueries;
    }

    void write(AssemblyStatement building) {
        StatementProjector.Step step = StatementProjector.Step.of(building.type(), building.details());
        PartyId author = journal.line().author();
        BatchRef ref = new BatchRef(building.item().batch());
        int index = building.item().index();
        boolean told = sees(ref, readModelQueries.state(ref, index));
        journal.items(step, "", ref, List.of(new IndexSpan(index, index)), UnaryOperator.identity());
        boolean in = building instanceof AssembleStatement;
        UnaryOperator<ItemState> after = state -> in
                ? state.withStatus(ItemState.CONSUMED)
                        .withCustody(new ItemState.Custody(PartyId.NONE, PartyId.NONE, state.place()))
                        .withUnit("")
                : state.withStatus(ItemState.RELEASED)
                        .withCustody(new ItemState.Custody(author, PartyId.NONE, state.place()))
                        .withPlace(step.region())
                        .withUnit("");
        InstalledPartRange.Deed deed = new InstalledPartRange.Deed(
                journal.line().leaf(), author, journal.line().time(), step.region());
        for (BatchItems items : building.parts().items()) {
            List<IndexSpan> spans = ItemStateRun.spansOf(items);
            for (IndexSpan all : spans) {
                for (IndexSpan parts : told ? List.of(all) : seen(new BatchRef(items.batch()), all)) {
                    if (in) {
                        projectionRepository.insert(
                                InstalledPartRange.in(new BatchRef(items.batch()), parts, ref, index, deed));
                    } else {
                        takeOut(new BatchRef(items.batch()), parts, building, deed);
                    }
                }
            }
            journal.items(step, "", new BatchRef(items.batch()), spans, after);
        }
        UncodedStockProjector stock = new UncodedStockProjector(projectionRepository, genealogy, slice, journal);
        String name = building.item().toString();
        for (AssemblyStatement.Quantity some : building.parts().stock()) {
            CountedPartsMovement.Flow flow = in
                    ? new CountedPartsMovement.Flow(author.value(), name, some.qty())
                    : new CountedPartsMovement.Flow(name, author.value(), some.qty());
            stock.write(some.lot(), step, flow, told);
        }
        projectionRepository.flush();
    }

    private boolean sees(BatchRef ref, ItemState state) {
        return slice.own().contains(journal.line().author())
                || readModelQueries.batch(ref).isPresent()
                || slice.holds(state);
    }

    /** The parts that this organisation may see although it may not see the item; neighbours in one span. */
    private List<IndexSpan> seen(BatchRef ref, IndexSpan parts) {
        List<IndexSpan> left = List.of(parts);
        for (ItemStateRun run : ItemStateRun.within(
                readModelQueries.runs(ref, parts.first(), parts.last()), parts.first(), parts.last())) {
            if (!sees(ref, run.state())) {
                left = left.stream()
                        .flatMap(span -> span.without(run.span()).stream())
                        .toList();
            }
        }
        return left;
    }

    private void takeOut(BatchRef ref, IndexSpan parts, AssemblyStatement building, InstalledPartRange.Deed deed) {
        BatchRef parentRef = new BatchRef(building.item().batch());
        int parentIndex = building.item().index();
        List<IndexSpan> untold = List.of(parts);
        for (InstalledPartRange use : genealogy.inside(ref, parts, parentRef, parentIndex)) {
            IndexSpan gone = use.parts().and(parts).orElseThrow();
            untold =
                    untold.stream().flatMap(span -> span.without(gone).stream()).toList();
            use.takeOut(gone, deed).forEach(projectionRepository::insert);
        }
        untold.forEach(
                span -> projectionRepository.insert(InstalledPartRange.out(ref, span, parentRef, parentIndex, deed)));
    }
}
