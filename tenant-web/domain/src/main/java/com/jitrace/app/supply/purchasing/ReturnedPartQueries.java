package com.jitrace.app.supply.purchasing;

import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.SupplierManufacturerAccessService;
import com.jitrace.app.sync.readmodel.WhereaboutsQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds the parts that a manufacturer's gates have sent back to a supplier. */
@Dependent
class ReturnedPartQueries {

    private final Session session;

    @Inject
    ReturnedPartQueries(Session session) {
        this.session = session;
    }

    List<PartReturnService.Parcel> returnedParcels(SupplierManufacturerAccessService.Customer customer) {
        return Sql.of(
                        "SELECT s.id, d.name, s.seen, g.pieces, s.words FROM (SELECT p.scan_id, MIN(p.product_id) AS product, COUNT(*) AS pieces FROM ? GROUP BY p.scan_id) g"
                                + " JOIN receiving_scan s ON s.id = g.scan_id JOIN product d ON d.id = g.product ORDER BY s.decided_at",
                        returned(customer))
                .list(
                        session,
                        row -> new PartReturnService.Parcel(
                                row.getString("id"),
                                customer.name(),
                                row.getString("name"),
                                row.getString("seen"),
                                row.getInt("pieces"),
                                row.getString("words")));
    }

    List<GoodsSelection.Range> returnedItems(SupplierManufacturerAccessService.Customer customer, String parcel) {
        return Sql.of("SELECT p.ref, p.item_index FROM ? AND p.scan_id = ?", returned(customer), Sql.ascii(parcel))
                .list(
                        session,
                        row -> new GoodsSelection.Range(
                                new BatchRef(row.getString("ref")),
                                row.getInt("item_index"),
                                row.getInt("item_index")));
    }

    private static Sql returned(SupplierManufacturerAccessService.Customer customer) {
        return Sql.of(
                "receiving_part p ? WHERE p.state = 'RETURNED' AND r.addressee = ?",
                WhereaboutsQueries.joinRunOf("p.ref", "p.item_index"),
                customer.party());
    }
}
