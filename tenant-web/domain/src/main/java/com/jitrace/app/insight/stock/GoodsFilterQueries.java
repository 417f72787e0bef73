package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.arrival.ArrivalQueries;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsGroup;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.RunRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class GoodsFilterQueries {
    private static final int FIRST_PRODUCTS = 200;

    private final Session session;
    private final RunRepository runRepository;

    @Inject
    GoodsFilterQueries(Session session, RunRepository runRepository) {
        this.session = session;
        this.runRepository = runRepository;
    }

    long count(GoodsGroup group, BitSet recalled) {
        return runRepository.unmarkedWhere(ItemQueries.condition(group)).stream()
                .mapToLong(row ->
                        recalled.get(row.run().first(), row.run().last() + 1).cardinality())
                .sum();
    }

    static Sql stage(GoodsFilter filter, GoodsNameQueries goodsNameQueries, ArrivalQueries arrivals) {
        return switch (filter.stage()) {
            case CURRENT -> Sql.of("status IN ('issued', 'released')");
            case ISSUED -> Sql.of("status = 'issued'");
            case STOCK -> Sql.of("status = 'released' AND NOT ?", arrivals.isOnTheWay());
            case INCOMING ->
                Sql.of(
                        "addressee IN (?) AND (custodian <> addressee OR NOT EXISTS (SELECT 1 FROM receiving_part gated WHERE gated.ref = rm_holding.ref))",
                        goodsNameQueries.ownParties());
            case WAY -> arrivals.isOnTheWay();
            case LATE -> arrivals.isLate();
            case SOLD -> Sql.of("status = 'sold'");
            case ENDED -> Sql.of("status NOT IN ('issued', 'released', 'sold')");
        };
    }

    SqlList of(GoodsOrder order, Sql condition) {
        return new SqlList(GoodsOrder.KEY, Sql.of("rm_holding WHERE ?", condition), GoodsOrder.NEWEST_FIRST)
                .sortable("items", "items")
                .sortable("since", "since")
                .sortable("batch", "ref")
                .sortable(
                        "product",
                        Sql.of("(SELECT LEFT(name, 60) FROM product WHERE id = product_id)"),
                        Sql.of("product_id"),
                        Sql.of(
                                "FIELD(ref, ?)",
                                order.query().sort().equals("product")
                                        ? order.batchesOfOthersByName(session)
                                        : List.of()))
                .sortable(
                        "holder",
                        Sql.of(
                                "FIELD(CAST(custodian AS BINARY), ?)",
                                order.query().sort().equals("holder") ? order.holders() : List.of()));
    }

    /** The goods of other brands come before the own. */
    Sql ofFirstProducts(GoodsOrder order) {
        Sql direction = Sql.of(order.query().descending() ? "DESC" : "ASC");
        List<String> ids = order.databases()
                .readOnly(
                        order.self(),
                        () -> Sql.of(
                                        "SELECT id FROM product ORDER BY LEFT(name, 60) ?, id ? LIMIT ?",
                                        direction,
                                        direction,
                                        FIRST_PRODUCTS)
                                .texts(session));
        return Sql.of(order.query().descending() ? "product_id IN (?)" : "product_id IN ('', ?)", ids);
    }
}
