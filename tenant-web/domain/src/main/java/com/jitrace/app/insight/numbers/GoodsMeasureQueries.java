package com.jitrace.app.insight.numbers;

import com.jitrace.app.channel.flow.FilteredCheckTotalQueries;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import com.jitrace.app.sync.readmodel.FlowAccount;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Sums up the trade, the stock and the diverted items of the selected goods and parties. */
@Dependent
class GoodsMeasureQueries {
    private static final QueryCache.Query<List<Flows>> FLOWS =
            new QueryCache.Query<>(rows -> 10_000 + 200 * rows.size(), GoodsSumQueries.FLOWS_TABLE, "product");

    /** What left a party. A maker's own sale is also the item's way out of the company, and a maker's shipment counts at its receiver. */
    private static final String KIND_FOR_SOURCE = """
            CASE WHEN target = ? THEN IF(source IN (?), 'SOLD_BY_MAKER', 'SOLD') WHEN target = ? THEN 'OPENED' WHEN target = ? THEN 'OPENED_AFTER_SALE'
              WHEN target IN (?) THEN 'RETURNED' ELSE 'PASSED_ON' END""";

    /** The sums name the product only for the organisation's own goods. */
    private static final String PRODUCT_OR_BATCH = "IF(product_id = '', ref, product_id)";

    private static final String HOLDER = "IF(addressee = '', custodian, addressee)";

    /** A query that names each partner has about 100 KB. */
    private static final QueryCache.Query<List<Stock>> STOCK = new QueryCache.Query<>(
            rows -> 100_000 + 200 * rows.size(), GoodsSumQueries.HOLDINGS_TABLE, DeliveryStateQueries.CONFIRMATIONS);

    record Stock(String name, long stock, long onTheWay, long overdue) {}

    record Diverted(String name, long items, long worth) {}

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
    record Flows(String name, PartyId party, String place, String kind, long items, long worth, long unpriced) {}

    private final Session session;
    private final QueryCache cache;
    private final GoodsSumQueries goodsSumQueries;
    private final DeliveryStateQueries deliveryStateQueries;
    private final Clock clock;
    private final FilteredCheckTotalQueries filteredCheckTotalQueries;

    @Inject
    GoodsMeasureQueries(
            Session session,
            QueryCache cache,
            GoodsSumQueries goodsSumQueries,
            DeliveryStateQueries deliveryStateQueries,
            Clock clock,
            FilteredCheckTotalQueries filteredCheckTotalQueries) {
        this.session = session;
        this.cache = cache;
        this.goodsSumQueries = goodsSumQueries;
        this.deliveryStateQueries = deliveryStateQueries;
        this.clock = clock;
        this.filteredCheckTotalQueries = filteredCheckTotalQueries;
    }

    /** Reads what was shipped, passed on, returned, sold and opened. */
    Map<String, Measures> trade(BookSelection selection) {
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
        Map<PartyId, String> destinations = selection.needsPlaces() ? destinations(rows) : Map.of();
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
            case PRODUCT -> Sql.of(PRODUCT_OR_BATCH);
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
                narrowed(selection, party));
    }

    /** Shipments count in their receiver's territory; if that has several countries, where it has recorded the most goods. */
    private Map<PartyId, String> destinations(List<Flows> rows) {
        Map<PartyId, String> destinations = new HashMap<>(deliveryStateQueries.destinations());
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

    /** Reads what is in stock and on the way now, without opened items. By place, goods on the way count where they left, and delivered ones at their receiver. */
    Map<String, Measures> stock(BookSelection selection) {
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
                SqlList.inPlace(selection.place(), place));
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

    /** Reads the items that were checked or sold outside the territory of a suspected partner. Each counts at its first sighting outside. */
    Map<String, Measures> diversions(BookSelection selection) {
        long first = selection.period().first().toEpochDay();
        long last = selection.period().last().toEpochDay();
        Sql name = switch (selection.by()) {
            case PARTY -> Sql.of("holder");
            case PRODUCT -> Sql.of("product_id");
            case PLACE, COUNTRY -> Sql.of("place");
            case DAY, MONTH -> Sql.of("CAST(INTERVAL(first_day, ?) AS CHAR(4))", selection.startDays());
            case TOTAL -> Sql.of("''");
        };
        Sql items = Sql.of(
                "SELECT ref, holder, product_id, MIN(epoch_day) AS first_day, SUBSTRING(MIN(CONCAT(epoch_day + 1000000, place)), 8) AS place FROM item_sighting"
                        + " WHERE concern = ? AND holder IN (?) GROUP BY ref, item_index, holder, product_id",
                CheckConcern.OUTSIDE.name(),
                filteredCheckTotalQueries.suspectedPartners(last));
        UnaryOperator<String> naming = selection.naming();
        return Sql.of(
                        "SELECT ? AS name, COUNT(*) AS items, COALESCE(SUM(price_hundredths), 0) AS worth FROM (?) s LEFT JOIN (SELECT id, price_hundredths FROM product) p ON p.id = s.product_id"
                                + " WHERE first_day BETWEEN ? AND ? AND ? AND ? GROUP BY 1",
                        name,
                        items,
                        first,
                        last,
                        narrowed(selection, "holder"),
                        SqlList.inPlace(selection.place(), Sql.of("place")))
                .list(session, Diverted.class)
                .stream()
                .collect(Collectors.toMap(
                        row -> naming.apply(row.name()),
                        row -> new Measures(Map.of(Measure.DIVERTED, row.items(), Measure.DIVERTED_VALUE, row.worth())),
                        Measures::plus));
    }

    /** The condition for the selected goods and parties, on rows with {@code ref, product_id} and this expression for the party. */
    private static Sql narrowed(BookSelection selection, String party) {
        BookSelection.Goods goods = selection.goods();
        return Sql.of("TRUE")
                .andIf(!goods.product().isEmpty(), "product_id = ? OR ref IN (?)", goods.product(), goods.batches())
                .andIf(
                        selection.parties().isPresent(),
                        party + " IN (?)",
                        selection.parties().orElse(Set.of()).stream().sorted().toList());
    }
}
