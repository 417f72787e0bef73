package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.SupplierCodeBatchRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Books accepted parts on the open orders of their sender or their maker, the one that is due first before the others; in the caller's transaction. */
@Dependent
public class PartOrderDeliveryRepository {
    /** The condition that the row {@code p} of {@code receiving_part} is a part that is in. */
    public static final Sql IS_IN = Sql.of(
            "p.state = 'IN' AND NOT EXISTS (SELECT 1 FROM outbox b WHERE b.id = p.outbox_id AND b.state = 'REFUSED')");

    private static final Sql SUPPLIERS =
            Sql.of("sender, (?)", SupplierCodeBatchRepository.drawerOf(Sql.of("receiving_part.ref")));

    private static final String OPEN = """
        SELECT o.id, o.party_id, o.product_id,
               o.pieces - (SELECT COUNT(*) FROM receiving_part p WHERE p.order_id = o.id AND ?) AS missing
        FROM part_order o WHERE o.cancelled_at = 0 AND o.filled = 0
          AND o.product_id IN (SELECT product_id FROM receiving_part WHERE ? AND o.party_id IN (?))
            ORDER BY o.due_day, o.id""";

    private record Open(long id, String party, String product, int missing) {}

    private final Session session;

    @Inject
    PartOrderDeliveryRepository(Session session) {
        this.session = session;
    }

    void book(Sql parts) {
        for (Open order : Sql.of(OPEN, IS_IN, parts, SUPPLIERS)
                .list(
                        session,
                        row -> new Open(
                                row.getLong("id"),
                                row.getString("party_id"),
                                row.getString("product_id"),
                                row.getInt("missing")))) {
            if (order.missing() > 0) {
                Sql.of(
                                "UPDATE receiving_part SET order_id = ? WHERE ? AND state = 'IN' AND order_id = 0 AND ? IN (?) AND product_id = ? ORDER BY ref, item_index LIMIT ?",
                                order.id(),
                                parts,
                                order.party(),
                                SUPPLIERS,
                                order.product(),
                                order.missing())
                        .execute(session);
            } else {
                Sql.of("UPDATE part_order SET filled = 1 WHERE id = ?", order.id())
                        .execute(session);
            }
        }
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
