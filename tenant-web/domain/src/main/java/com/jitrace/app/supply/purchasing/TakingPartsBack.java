package com.jitrace.app.supply.purchasing;

import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.Customers;
import com.jitrace.app.supply.receiving.WaitingPartQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Shows a supplier the parts that gates sent back, and records their arrival, with which custody returns to it. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class TakingPartsBack {
    /**
     * What one decision sent back.
     *
     * @param id of the decision
     * @param words the manufacturer's reason
     */
    public record Parcel(String id, String customer, String part, String label, int pieces, String words) {}

    private final Customers customers;
    private final RecordingMovements movements;

    @Inject
    TakingPartsBack(Customers customers, RecordingMovements movements) {
        this.customers = customers;
        this.movements = movements;
    }

    public List<Parcel> coming() {
        return customers.each((session, customer) -> Sql.of(
                        "SELECT s.id, d.name, s.seen, g.pieces, s.words FROM (SELECT p.scan_id, MIN(p.product_id) AS product, COUNT(*) AS pieces FROM ? GROUP BY p.scan_id) g"
                                + " JOIN receiving_scan s ON s.id = g.scan_id JOIN product d ON d.id = g.product ORDER BY s.decided_at",
                        returned(customer))
                .list(
                        session,
                        row -> new Parcel(
                                row.getString(1),
                                customer.name(),
                                row.getString(2),
                                row.getString(3),
                                row.getInt(4),
                                row.getString(5))));
    }

    /** The supplier needs the act {@code receive}. */
    public Recorded arrived(String parcel, Optional<PlaceInput> where) {
        List<Selection.Range> parts = customers.each((session, customer) -> Sql.of(
                        "SELECT p.ref, p.item_index FROM ? AND p.scan_id = ?", returned(customer), Sql.ascii(parcel))
                .list(session, row -> new Selection.Range(row.getString(1), row.getInt(2), row.getInt(2))));
        return parts.isEmpty()
                ? new Recorded.NotRecorded(List.of(new Refusal("", "purchasing.no-parcel")))
                : movements.record(new ReceiveGoods(new Selection.OfRanges(parts), where));
    }

    private static Sql returned(Customers.Customer customer) {
        return Sql.of(
                "? WHERE p.state = 'RETURNED' AND r.addressee = ?", WaitingPartQueries.WITH_RUNS, customer.party());
    }
}
