package com.jitrace.app.insight.numbers;

import com.jitrace.app.goods.arrival.DeliveryStateQueries;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads what is in stock and on the way now. Opened items are neither. */
@Dependent
class StockMeasureQueries {
    /** The sums name the product only for the organisation's own goods. */
    static final String PRODUCT_OR_BATCH = "IF(product_id = '', ref, product_id)";

    private static final String HOLDER = "IF(addressee = '', custodian, addressee)";

    /** A query that names each partner has about 100 KB. */
    private static final QueryCache.Query<List<Stock>> STOCK = new QueryCache.Query<>(
            rows -> 100_000 + 200 * rows.size(), GoodsSumQueries.HOLDINGS_TABLE, DeliveryStateQueries.CONFIRMATIONS);

    record Stock(String name, long stock, long onTheWay, long overdue) {}

    private final Session session;
    private final QueryCache cache;
    private final Clock clock;
    private final DeliveryStateQueries deliveryStateQueries;

    @Inject
    StockMeasureQueries(Session session, QueryCache cache, Clock clock, DeliveryStateQueries deliveryStateQueries) {
        this.session = session;
        this.cache = cache;
        this.clock = clock;
        this.deliveryStateQueries = deliveryStateQueries;
    }

    /** By place, goods on the way count where they left, and delivered ones at their receiver. */
    Map<String, Measures> read(BookSelection selection) {
        if (selection.by().isTime()) {
            return Map.of();
        }
        DeliveryStateQueries.Conditions deliveries = deliveryStateQueries.prepared("h", clock.millis());
        Sql place = selection.needsPlaces() ? deliveryStateQueries.place(deliveries) : Sql.of("''");
        Sql name = switch (selection.by()) {
            case PARTY -> Sql.of(HOLDER);
            case PRODUCT -> Sql.of(PRODUCT_OR_BATCH);
            default -> selection.by().isPlace() ? place : Sql.of("''");
        };
        Sql query = Sql.of(
                "SELECT name, SUM(IF(way, 0, unopened)) AS stock, SUM(IF(way, unopened, 0)) AS on_the_way, SUM(IF(late, unopened, 0)) AS overdue FROM"
                        + " (SELECT ? AS name, ? AS way, ? AS late, items - opened AS unopened FROM (?) h WHERE status = 'released' AND ? AND ?) g GROUP BY name",
                name,
                deliveries.isOnTheWay(),
                deliveries.isLate(),
                GoodsSumQueries.followedBy(selection.ownParties()),
                narrowed(selection, HOLDER),
                GoodsListQueries.at(selection.place(), place));
        UnaryOperator<String> naming = selection.naming();
        return cache.get(STOCK, query.asKey(), () -> query.list(session, Stock.class)).stream()
                .collect(Collectors.toMap(
                        row -> naming.apply(row.name()),
                        row -> new Measures(Map.of(
                                Measure.IN_STOCK,
                                row.stock(),
                                Measure.ON_THE_WAY,
                                row.onTheWay(),
                                Measure.LATE,
                                row.overdue())),
                        Measures::plus));
    }

    /** The condition for the selected goods and parties, on rows with {@code ref, product_id} and this expression for the party. */
    static Sql narrowed(BookSelection selection, String party) {
        BookSelection.Goods goods = selection.goods();
        return Sql.of("TRUE")
                .andIf(
                        !goods.product().isEmpty(),
                        "product_id = ? OR ref IN (?)",
                        Sql.ascii(goods.product()),
                        goods.batches())
                .andIf(
                        selection.parties().isPresent(),
                        party + " IN (?)",
                        selection.parties().orElse(Set.of()).stream().sorted().toList());
    }
}
