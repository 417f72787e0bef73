package com.jitrace.app.insight.numbers;

import com.jitrace.app.goods.arrival.DeliveryStateQueries;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.FlowAccount;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads what was shipped, passed on, returned, sold and opened. */
@Dependent
class FlowMeasureQueries {
    private static final QueryCache.Query<List<Flows>> FLOWS =
            new QueryCache.Query<>(rows -> 10_000 + 200 * rows.size(), GoodsSumQueries.FLOWS_TABLE, "product");

    /** What left a party. A maker's own sale is also the item's way out of the company, and a maker's shipment counts at its receiver. */
    private static final String KIND_FOR_SOURCE = """
            CASE WHEN target = ? THEN IF(source IN (?), 'SOLD_BY_MAKER', 'SOLD') WHEN target = ? THEN 'OPENED' WHEN target = ? THEN 'OPENED_AFTER_SALE'
              WHEN target IN (?) THEN 'RETURNED' ELSE 'PASSED_ON' END""";

    private enum Kind {
        SHIPPED,
        PASSED_ON,
        RETURNED,
        SOLD,
        SOLD_BY_MAKER,
        OPENED,
        OPENED_AFTER_SALE
    }

    /** @param party and place are "" unless the selection needs them */
    record Flows(String name, String party, String place, String kind, long items, long worth, long unpriced) {}

    private final Session session;
    private final QueryCache cache;
    private final GoodsSumQueries goodsSumQueries;
    private final DeliveryStateQueries deliveryStateQueries;

    @Inject
    FlowMeasureQueries(
            Session session,
            QueryCache cache,
            GoodsSumQueries goodsSumQueries,
            DeliveryStateQueries deliveryStateQueries) {
        this.session = session;
        this.cache = cache;
        this.goodsSumQueries = goodsSumQueries;
        this.deliveryStateQueries = deliveryStateQueries;
    }

    Map<String, Measures> read(BookSelection selection) {
        List<String> makers = Stream.concat(Stream.of(FlowAccount.MADE), goodsSumQueries.makers().stream())
                .toList();
        Sql leaving = sums(
                selection,
                "source",
                Sql.of(
                        KIND_FOR_SOURCE,
                        FlowAccount.SOLD,
                        makers,
                        FlowAccount.OPENED,
                        FlowAccount.OPENED_AFTER_SALE,
                        makers),
                Sql.of("(target IN (?) OR source NOT IN (?))", FlowAccount.OF_BUYERS, makers));
        Sql arriving = sums(
                selection,
                "target",
                Sql.of("'SHIPPED'"),
                Sql.of(
                        "source <> ? AND target NOT IN (?) AND target NOT IN (?)",
                        FlowAccount.MADE,
                        FlowAccount.OF_BUYERS,
                        makers));
        Sql query = Sql.of("(?) UNION ALL (?)", leaving, arriving);
        List<Flows> rows = cache.get(FLOWS, query.asKey(), () -> query.list(session, Flows.class));
        Map<String, String> destinations = selection.needsPlaces() ? destinations(rows) : Map.of();
        UnaryOperator<String> naming = selection.naming();
        Map<String, Measures> sums = new HashMap<>();
        for (Flows row : rows) {
            Kind kind = Kind.valueOf(row.kind());
            String place = Set.of(Kind.SHIPPED, Kind.PASSED_ON, Kind.RETURNED).contains(kind)
                    ? destinations.getOrDefault(row.party(), "")
                    : row.place();
            if (selection.includesPlace(place)) {
                sums.merge(
                        naming.apply(selection.by().isPlace() ? place : row.name()),
                        measures(kind, row, selection.by()),
                        Measures::plus);
            }
        }
        return sums;
    }

    private static Sql sums(BookSelection selection, String party, Sql kind, Sql condition) {
        BookPeriod period = selection.period();
        Sql name = switch (selection.by()) {
            case PARTY -> Sql.of(party);
            case PRODUCT -> Sql.of(StockMeasureQueries.PRODUCT_OR_BATCH);
            case DAY, MONTH ->
                Sql.of(
                        "CAST(INTERVAL(quarter_hour, ?) AS CHAR(4))",
                        period.starts(selection.by()).stream()
                                .map(period::quarterHour)
                                .toList());
            case TOTAL, PLACE, COUNTRY -> Sql.of("''");
        };
        return Sql.of(
                "SELECT ? AS name, "
                        + (selection.needsPlaces() ? party + " AS party, place" : "'' AS party, '' AS place")
                        + ", ? AS kind, SUM(items) AS items, COALESCE(SUM(items * price_hundredths), 0) AS worth,"
                        + " SUM(IF(price_hundredths IS NULL, items, 0)) AS unpriced FROM (?) f LEFT JOIN (SELECT id, price_hundredths FROM product) p ON p.id = f.product_id"
                        + " WHERE quarter_hour >= ? AND quarter_hour < ? AND ? AND ? GROUP BY 1, 2, 3, 4",
                name,
                kind,
                GoodsSumQueries.flowsFollowedBy(selection.ownParties()),
                period.quarterHour(period.first()),
                period.quarterHour(period.last().plusDays(1)),
                condition,
                StockMeasureQueries.narrowed(selection, party));
    }

    /** Shipments count in their receiver's territory; if that has several countries, where it has recorded the most goods. */
    private Map<String, String> destinations(List<Flows> rows) {
        Map<String, String> destinations = new HashMap<>(deliveryStateQueries.destinations());
        destinations.putAll(goodsSumQueries.mainPlaces(rows.stream()
                .map(Flows::party)
                .filter(party -> "".equals(destinations.get(party)))
                .collect(Collectors.toSet())));
        return destinations;
    }

    private static Measures measures(Kind kind, Flows row, BookGrouping by) {
        Measures shipped = new Measures(Map.of(
                Measure.SHIPPED,
                row.items(),
                Measure.SHIPPED_VALUE,
                row.worth(),
                Measure.SHIPPED_WITHOUT_PRICE,
                row.unpriced()));
        Measures gone = new Measures(
                Map.of(Measure.SHIPPED_VALUE, -row.worth(), Measure.SHIPPED_WITHOUT_PRICE, -row.unpriced()));
        Measures sold = new Measures(Map.of(Measure.SOLD, row.items(), Measure.SOLD_VALUE, row.worth()));
        return switch (kind) {
            case SHIPPED -> shipped;
            case PASSED_ON ->
                by == BookGrouping.PARTY
                        ? gone.plus(Measure.PASSED_ON, row.items())
                        : gone.plus(Measure.SHIPPED, -row.items());
            case RETURNED -> gone.plus(Measure.RETURNED, row.items());
            case SOLD -> sold;
            case SOLD_BY_MAKER -> sold.plus(shipped);
            case OPENED -> sold.plus(Measure.OPENED, row.items());
            case OPENED_AFTER_SALE -> Measures.NONE.plus(Measure.OPENED, row.items());
        };
    }
}
