package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Sums up what is built into items, and gives other packages the pieces for their own queries about it. */
@Dependent
public class InstalledPartQueries {

    /** @param lastBuiltInAt in milliseconds since 1970; 0 for counted pieces */
    public record ProductInside(int item, ProductId product, long pieces, long lastBuiltInAt) {}

    /** A condition on a row {@code p} of {@link #codedPartsIn}: a recall of the parts, their lot, their batch or their product is in force. */
    public static final Sql CODED_IS_RECALLED = Sql.of("""
            EXISTS (SELECT 1 FROM rm_recall c WHERE c.lifted_at = 0
              AND (c.scope = 'product' AND c.target = p.product_id
                OR c.scope IN ('batch', 'items') AND c.target = p.part_ref
                  AND c.first_index <= p.part_last AND c.last_index >= p.part_first
                OR c.scope = 'lot' AND ?))""", codedIsOfLot("c.target"));

    /** A condition on a row {@code p} of {@link #codedPartsIn}: one of the parts was taken out of another item after that item's sale. */
    public static final Sql CODED_WAS_USED = Sql.of("EXISTS (SELECT 1 " + PartQueries.USED_PARTS + """
            AND u.part_ref = p.part_ref AND u.part_first <= p.part_last AND u.part_last >= p.part_first
            AND (u.parent_ref <> p.parent_ref OR u.parent_index <> p.parent_index))""");

    /** A condition on a row {@code k} of {@link #countedPartsIn}: a recall of the lot or its product is in force. */
    public static final Sql COUNTED_IS_RECALLED = Sql.of("""
            EXISTS (SELECT 1 FROM rm_recall c WHERE c.lifted_at = 0
              AND (c.scope = 'product' AND c.target = k.product_id OR c.scope = 'lot' AND c.target = k.lot))""");

    private final Session session;

    @Inject
    InstalledPartQueries(Session session) {
        this.session = session;
    }

    /** The pieces of each product that are in these items now; a product whose parts were all taken out has 0. */
    public List<ProductInside> productsInside(BatchRef ref, IndexSpan items) {
        return Sql.of("""
                SELECT p.parent_index AS item, b.product_id AS product,
                  SUM(IF(p.out_leaf = 0, p.part_last - p.part_first + 1, 0)) AS pieces, MAX(p.in_time) AS last_built_in_at
                FROM rm_part p JOIN rm_batch b ON b.ref = p.part_ref
                WHERE p.parent_ref = ? AND p.parent_index BETWEEN ? AND ? GROUP BY p.parent_index, b.product_id
                UNION ALL
                SELECT CAST(SUBSTRING(s.holder, 7) AS SIGNED), l.product_id, s.qty, 0 FROM rm_stock s JOIN rm_lot l ON l.id = s.lot
                WHERE s.holder LIKE ? AND CAST(SUBSTRING(s.holder, 7) AS SIGNED) BETWEEN ? AND ?""", ref, items.first(), items.last(), ref + "/%", items.first(), items.last())
                .list(session, ProductInside.class);
    }

    /**
     * A subquery for the ranges of parts with codes that are in an item now, with the columns {@code product_id, part_ref, part_first, part_last,
     * parent_ref, parent_index, in_time}.
     */
    public static Sql codedPartsIn(BatchRef ref, int index) {
        return Sql.of("""
                SELECT b.product_id, i.part_ref, i.part_first, i.part_last, i.parent_ref, i.parent_index, i.in_time
                FROM rm_part i JOIN rm_batch b ON b.ref = i.part_ref
                WHERE i.parent_ref = ? AND i.parent_index = ? AND i.out_leaf = 0""", ref, index);
    }

    /** A condition on a row {@code p} of {@link #codedPartsIn}: one of the parts belongs to the lot in this column. */
    public static Sql codedIsOfLot(String lotColumn) {
        return Sql.of("EXISTS (SELECT 1 FROM rm_run r WHERE r.lot = " + lotColumn
                + " AND r.ref = p.part_ref AND r.first_index <= p.part_last AND r.last_index >= p.part_first)");
    }

    /** A subquery for the lots of counted pieces that are in an item now, with the columns {@code product_id, lot, holder, qty}. */
    public static Sql countedPartsIn(BatchRef ref, int index) {
        return Sql.of(
                "SELECT t.product_id, s.lot, s.holder, s.qty FROM rm_stock s JOIN rm_lot t ON t.id = s.lot WHERE s.holder = ? AND s.qty > 0",
                ref + "/" + index);
    }

    /** A subquery for the times at which counted pieces reached a holder, with the columns {@code lot, holder, block_time}. */
    public static Sql countedArrivals() {
        return Sql.of("SELECT lot, to_holder AS holder, block_time FROM rm_stock_event");
    }
}
