package com.jitrace.app.supply.hold;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.hibernate.Session;

/** The days of suppliers' lots, in the manufacturer's open database. A lot is identified by its maker, its part and its number. */
@Dependent
public class SupplierLotRepository {
    private static final QueryCache.Query<Set<ProductId>> DATED_PRODUCTS = new QueryCache.Query<>("supplier_lot");

    /** Consecutive parts of a batch, and the days of their supplier's lot. */
    public record DatedParts(IndexSpan parts, LotDates days) {}

    private final Session session;
    private final QueryCache cache;

    @Inject
    SupplierLotRepository(Session session, QueryCache cache) {
        this.session = session;
        this.cache = cache;
    }

    /** The days of those of these lots that have any, by a number in which capitals do not matter. */
    public Map<String, LotDates> find(PartyId maker, ProductId product, Collection<String> lots) {
        Map<String, LotDates> found = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Sql.of(
                        "SELECT lot, made_on, expires_on, best_before FROM supplier_lot WHERE product_id = ? AND maker_party = ? AND lot IN (?)",
                        product,
                        maker,
                        lots)
                .list(session, row -> Map.entry(row.getString("lot"), days(row)))
                .forEach(lot -> found.put(lot.getKey(), lot.getValue()));
        return found;
    }

    /** Replaces the days of these lots. */
    public void store(PartyId maker, ProductId product, Map<String, LotDates> daysByLot) {
        Sql.insert(
                session,
                "INSERT INTO supplier_lot (product_id, maker_party, lot, made_on, expires_on, best_before)",
                daysByLot.entrySet().stream()
                        .map(lot -> List.of(
                                product.value(),
                                maker.value(),
                                lot.getKey(),
                                LotDates.text(lot.getValue().made()),
                                LotDates.text(lot.getValue().expires()),
                                LotDates.text(lot.getValue().bestBefore())))
                        .toList(),
                " ON DUPLICATE KEY UPDATE made_on = VALUES(made_on), expires_on = VALUES(expires_on), best_before = VALUES(best_before)");
    }

    /** The part numbers of which any lot has days. The answer is cached until a lot changes. */
    Set<ProductId> datedProducts() {
        return cache.get(
                DATED_PRODUCTS,
                List.of(),
                () -> Set.copyOf(
                        Sql.of("SELECT DISTINCT product_id FROM supplier_lot").ids(session, ProductId::new)));
    }

    /** The records that overlap these parts and whose lot has days. A part number without such a lot costs no query. */
    public List<DatedParts> among(ProductId product, BatchRef ref, IndexSpan parts) {
        if (!datedProducts().contains(product)) {
            return List.of();
        }
        return Sql.of("""
                        SELECT r.first_index, r.last_index, l.made_on, l.expires_on, l.best_before FROM part_record r
                        JOIN supplier_lot l ON l.product_id = r.product_id AND l.maker_party = r.author_party AND l.lot = r.lot
                        WHERE r.ref = ? AND r.first_index <= ? AND r.last_index >= ?""", ref, parts.last(), parts.first())
                .list(
                        session,
                        row -> new DatedParts(
                                new IndexSpan(row.getInt("first_index"), row.getInt("last_index")), days(row)));
    }

    private static LotDates days(ResultSet row) throws SQLException {
        return LotDates.of(row.getString("made_on"), row.getString("expires_on"), row.getString("best_before"));
    }
}
