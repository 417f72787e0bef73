package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.hibernate.Session;

/** Reads what one side knows of the goods of a despatch, in the caller's transaction. */
@Dependent
class DespatchStepQueries {

    private final Session session;
    private final MovementStepQueries movementStepQueries;
    private final ItemQueries itemQueries;

    @Inject
    DespatchStepQueries(Session session, MovementStepQueries movementStepQueries, ItemQueries itemQueries) {
        this.session = session;
        this.movementStepQueries = movementStepQueries;
        this.itemQueries = itemQueries;
    }

    List<ItemJourneyStep> shipments(Set<String> entries) {
        return movementStepQueries.ofEntries(entries);
    }

    /** The later steps that can end these shipments; some may be about other items of their batches. */
    List<ItemJourneyStep> after(List<ItemJourneyStep> shipments) {
        long leaf =
                shipments.stream().mapToLong(ItemJourneyStep::leafIndex).min().orElse(0);
        return bounds(DespatchGoodsState.piecesOf(shipments)).stream()
                .flatMap(some -> movementStepQueries.endingShipments(some.ref(), some.span(), leaf).stream())
                .toList();
    }

    /** Those of the pieces that are on their way to these parties, or that they have received since a time. */
    ItemSet recordedFor(List<PartyId> parties, ItemSet pieces, long since) {
        return bounds(pieces).stream()
                .map(some -> pieces(some.ref(), itemQueries.onTheWayTo(parties, some.ref(), some.span()))
                        .or(pieces(
                                some.ref(), movementStepQueries.receivedBy(parties, some.ref(), some.span(), since))))
                .reduce(ItemSet.NONE, ItemSet::or);
    }

    /** The pieces that this receiver has reported as missing since a time, in reports that are settled. */
    ItemSet settled(Set<BatchRef> refs, long since) {
        return ItemSet.of(Sql.of(
                        "SELECT ref, first_index, last_index FROM delivery_report WHERE ref IN (?) AND kind = 'MISSING' AND NOT by_us AND ended <> '' AND reported_at >= ?",
                        refs,
                        since)
                .list(
                        session,
                        row -> new ItemNumberRange(
                                new BatchRef(row.getString("ref")),
                                row.getInt("first_index"),
                                row.getInt("last_index"))));
    }

    private static ItemSet pieces(BatchRef ref, List<IndexSpan> spans) {
        return ItemSet.of(
                spans.stream().map(span -> ItemNumberRange.of(ref, span)).toList());
    }

    /** For each batch, the range from its first piece to its last. */
    static List<ItemNumberRange> bounds(ItemSet pieces) {
        Map<BatchRef, ItemNumberRange> all = new TreeMap<>();
        pieces.stretches()
                .forEach(next -> all.merge(
                        next.ref(),
                        next,
                        (first, last) -> new ItemNumberRange(first.ref(), first.first(), last.last())));
        return List.copyOf(all.values());
    }
}
