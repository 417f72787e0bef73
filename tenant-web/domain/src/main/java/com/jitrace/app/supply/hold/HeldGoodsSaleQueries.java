package com.jitrace.app.supply.hold;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds the sales that were recorded while their goods were on hold, in the open database of their brand. */
@Dependent
public class HeldGoodsSaleQueries {

    /**
     * Items that were sold together.
     *
     * @param cause the id of their hold
     * @param places the region of the sale
     * @param holder the seller's party
     */
    public record Sale(String cause, String ref, int firstIndex, int lastIndex, String places, String holder) {}

    private final Session session;

    @Inject
    HeldGoodsSaleQueries(Session session) {
        this.session = session;
    }

    /** Under the holds that are in force. */
    public List<Sale> all() {
        return Sql.of("? ORDER BY cause, ref, first_index", under(Sql.of("h.lifted_at = 0")))
                .list(session, Sale.class);
    }

    /** A query with the columns of {@link Sale}. */
    public static Sql ofHold(String id) {
        return under(Sql.of("h.id = ?", id));
    }

    private static Sql under(Sql holds) {
        return StockQueries.soldAmong(Sql.of("""
                SELECT h.id AS cause, h.target AS ref, h.first_index, h.last_index, h.placed_at AS since FROM part_hold h WHERE h.scope = 'items' AND ?
                UNION ALL
                SELECT h.id, r.ref, r.first_index, r.last_index, h.placed_at FROM part_hold h JOIN (?) r ON r.lot = h.target WHERE h.scope = 'lot' AND ?""", holds, ItemQueries.rangesWithLot(), holds));
    }
}
