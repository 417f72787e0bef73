package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.app.sync.readmodel.Run;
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

    List<ItemEvent> shipments(Set<String> entries) {
        return movementStepQueries.ofEntries(entries);
    }

    /** The later steps that can end these shipments; some may be about other items of their batches. */
    List<ItemEvent> after(List<ItemEvent> shipments) {
        long leaf = shipments.stream().mapToLong(ItemEvent::leafIndex).min().orElse(0);
        return bounds(ShippedGoods.piecesOf(shipments)).stream()
                .flatMap(some -> movementStepQueries.endingShipments(some.ref(), some.span(), leaf).stream())
                .toList();
    }

    /** Those of the pieces that are on their way to these parties, or that they have received since a time. */
    Pieces recordedFor(List<String> parties, Pieces pieces, long since) {
        return bounds(pieces).stream()
                .map(some -> pieces(some.ref(), itemQueries.onTheWayTo(parties, some.ref(), some.span()))
                        .or(pieces(
                                some.ref(), movementStepQueries.receivedBy(parties, some.ref(), some.span(), since))))
                .reduce(Pieces.NONE, Pieces::or);
    }

    /** The pieces that this receiver has reported as missing since a time, in reports that are settled. */
    Pieces settled(Set<String> refs, long since) {
        return Pieces.of(Sql.of(
                        "SELECT ref, first_index, last_index FROM delivery_report WHERE ref IN (?) AND kind = 'MISSING' AND NOT by_us AND ended <> '' AND reported_at >= ?",
                        refs,
                        since)
                .list(
                        session,
                        row -> new Pieces.Stretch(
                                row.getString("ref"),
                                new Run.Span(row.getInt("first_index"), row.getInt("last_index")))));
    }

    private static Pieces pieces(String ref, List<Run.Span> spans) {
        return Pieces.of(
                spans.stream().map(span -> new Pieces.Stretch(ref, span)).toList());
    }

    /** For each batch, the range from its first piece to its last. */
    static List<Pieces.Stretch> bounds(Pieces pieces) {
        Map<String, Pieces.Stretch> all = new TreeMap<>();
        pieces.stretches()
                .forEach(next -> all.merge(
                        next.ref(),
                        next,
                        (first, last) -> new Pieces.Stretch(
                                first.ref(),
                                new Run.Span(first.span().first(), last.span().last()))));
        return List.copyOf(all.values());
    }
}
