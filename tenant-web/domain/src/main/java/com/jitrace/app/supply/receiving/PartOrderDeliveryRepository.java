package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.despatch.DespatchNumberQueries;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.JourneyGrouper;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.Session;

/**
 * Books accepted parts on the open orders of their sender or their maker, in the caller's transaction. Parts whose shipment names one of that
 * supplier's orders count only for it; the others for the one that is due first.
 */
@Dependent
public class PartOrderDeliveryRepository {
    /** The condition that the row {@code p} of {@code receiving_part} is a part that is in. */
    private static final Sql IS_IN = Sql.of(
            "p.state = 'IN' AND NOT EXISTS (SELECT 1 FROM outbox b WHERE b.id = p.outbox_id AND b.state = 'REFUSED')");

    private static final Sql SUPPLIERS = Sql.of(
            "sender, (SELECT a.party_id FROM part_draw d JOIN part_allotment a ON a.id = d.allotment_id WHERE d.ref = receiving_part.ref)");

    private static final String OPEN = """
        SELECT o.id, o.party_id, o.product_id,
               o.pieces - (SELECT COUNT(*) FROM receiving_part p WHERE p.order_id = o.id AND ?) AS missing
        FROM part_order o WHERE o.cancelled_at = 0 AND o.filled = 0
          AND o.product_id IN (SELECT product_id FROM receiving_part WHERE ? AND o.party_id IN (?))
            ORDER BY o.due_day, o.id""";

    private static final String BOOKING = """
        UPDATE receiving_part SET order_id = ? WHERE ? AND state = 'IN' AND order_id = 0 AND ? IN (?) AND product_id = ?
          AND NOT EXISTS (SELECT 1 FROM part_order n WHERE n.party_id = ? AND n.product_id = ? AND n.id <> ? AND n.number = ?)
        ORDER BY EXISTS (SELECT 1 FROM part_order n WHERE n.id = ? AND n.number = ?) DESC, ref, item_index LIMIT ?""";

    /** Counts the accepted parts of an order, and those of them that came by its due day. */
    public record Delivered(long orderId, int pieces, int inTime) {}

    private record Open(long id, PartyId partyId, ProductId productId, int missing) {}

    private record Part(BatchRef ref, int itemIndex) {}

    private final Session session;
    private final JourneyGrouper journeyGrouper;
    private final DespatchNumberQueries despatchNumberQueries;

    @Inject
    PartOrderDeliveryRepository(
            Session session, JourneyGrouper journeyGrouper, DespatchNumberQueries despatchNumberQueries) {
        this.journeyGrouper = journeyGrouper;
        this.despatchNumberQueries = despatchNumberQueries;
        this.session = session;
    }

    /** Returns a row for each of these orders that has accepted parts. */
    public List<Delivered> delivered(List<Long> orderIds) {
        return Sql.of(
                        "SELECT o.id AS order_id, COUNT(*) AS pieces, SUM(p.changed_at DIV 86400000 <= o.due_day) AS in_time"
                                + " FROM part_order o JOIN receiving_part p ON p.order_id = o.id WHERE o.id IN (?) AND ? GROUP BY o.id",
                        orderIds,
                        IS_IN)
                .list(session, Delivered.class);
    }

    void book(Sql parts) {
        List<Open> open = Sql.of(OPEN, IS_IN, parts, SUPPLIERS).list(session, Open.class);
        if (open.isEmpty()) {
            return;
        }
        Sql named = namedOrder(parts);
        for (Open order : open) {
            if (order.missing() > 0) {
                Sql.of(
                                BOOKING,
                                order.id(),
                                parts,
                                order.partyId(),
                                SUPPLIERS,
                                order.productId(),
                                order.partyId(),
                                order.productId(),
                                order.id(),
                                named,
                                order.id(),
                                named,
                                order.missing())
                        .execute(session);
            } else {
                Sql.of("UPDATE part_order SET filled = 1 WHERE id = ?", order.id())
                        .execute(session);
            }
        }
    }

    /** An expression for the order number in the papers of the shipment that brought a row of {@code receiving_part}, or NULL. */
    private Sql namedOrder(Sql parts) {
        Map<BatchRef, BitSet> items = new HashMap<>();
        Sql.of("SELECT ref, item_index FROM receiving_part WHERE ? AND order_id = 0", parts)
                .list(session, Part.class)
                .forEach(part ->
                        items.computeIfAbsent(part.ref(), ref -> new BitSet()).set(part.itemIndex()));
        Map<String, String> byEntry = new HashMap<>();
        List<Sql> cases = new ArrayList<>();
        for (BatchItems some : ItemSet.of(items).items()) {
            for (JourneyGrouper.SharedJourney journey :
                    journeyGrouper.of(new BatchRef(some.batch()), ItemStateRun.spansOf(some), Set.of())) {
                journey.events().reversed().stream()
                        .filter(step -> step.act().equals("ship") && !step.isToItself())
                        .findFirst()
                        .map(step -> byEntry.computeIfAbsent(step.entry(), despatchNumberQueries::orderOf))
                        .filter(number -> !number.isEmpty())
                        .ifPresent(number -> cases.add(Sql.of(
                                "WHEN receiving_part.ref = ? AND receiving_part.item_index BETWEEN ? AND ? THEN ?",
                                some.batch(),
                                journey.run().first(),
                                journey.run().last(),
                                number)));
            }
        }
        return cases.isEmpty() ? Sql.of("NULL") : Sql.of("(CASE ? END)", Sql.joined(" ", cases));
    }

    /** Opens the orders of parts again that leave the stock. */
    void reopen(List<GatePartFacts> parts) {
        Sql.of(
                        "UPDATE part_order SET filled = 0 WHERE product_id IN (?)",
                        parts.stream()
                                .map(part -> part.item().product())
                                .distinct()
                                .toList())
                .execute(session);
    }
}
