package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemEvent;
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

    @Inject
    DespatchStepQueries(Session session) {
        this.session = session;
    }

    List<ItemEvent> shipments(Set<String> entries) {
        return entries.isEmpty()
                ? List.of()
                : session.createQuery("from ItemEvent e where e.entry in (:entries)", ItemEvent.class)
                        .setParameterList("entries", entries)
                        .list();
    }

    /** The later steps that can end these shipments; some may be about other items of their batches. */
    List<ItemEvent> after(List<ItemEvent> shipments) {
        long leaf = shipments.stream().mapToLong(ItemEvent::leafIndex).min().orElse(0);
        return bounds(ShippedGoods.piecesOf(shipments)).stream()
                .flatMap(some -> session
                        .createQuery(
                                "from ItemEvent e where e.ref = :ref and e.firstIndex <= :last and e.lastIndex >= :first"
                                        + " and e.id.leafIndex > :leaf and e.act in ('receive', 'correct', 'cancel', 'destroy')",
                                ItemEvent.class)
                        .setParameter("ref", some.ref())
                        .setParameter("first", some.span().first())
                        .setParameter("last", some.span().last())
                        .setParameter("leaf", leaf)
                        .list()
                        .stream())
                .toList();
    }

    /** Those of the pieces that are on their way to these parties, or that they have received since a time. */
    Pieces recordedFor(List<String> parties, Pieces pieces, long since) {
        return bounds(pieces).stream()
                .map(some -> Sql.of(
                        "ref = ? AND first_index <= ? AND last_index >= ?",
                        some.ref(),
                        some.span().last(),
                        some.span().first()))
                .map(within -> pieces(Sql.of("rm_run WHERE ? AND addressee IN (?)", within, parties))
                        .or(pieces(Sql.of(
                                "rm_event WHERE ? AND act = 'receive' AND author IN (?) AND block_time >= ?",
                                within,
                                parties,
                                since))))
                .reduce(Pieces.NONE, Pieces::or);
    }

    /** The pieces that this receiver has reported as missing since a time, in reports that are settled. */
    Pieces settled(Set<String> refs, long since) {
        return pieces(Sql.of(
                "delivery_report WHERE ref IN (?) AND kind = 'MISSING' AND NOT by_us AND ended <> '' AND reported_at >= ?",
                refs,
                since));
    }

    private Pieces pieces(Sql source) {
        return Pieces.of(Sql.of("SELECT ref, first_index, last_index FROM ?", source)
                .list(
                        session,
                        row -> new Pieces.Stretch(
                                row.getString("ref"),
                                new Run.Span(row.getInt("first_index"), row.getInt("last_index")))));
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
