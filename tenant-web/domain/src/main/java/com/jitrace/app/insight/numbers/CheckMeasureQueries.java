package com.jitrace.app.insight.numbers;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.hibernate.Session;

/** Reads how often a brand's items were checked, and how many of them. A check counts for the party that now holds the item, or has sold it. */
@Dependent
class CheckMeasureQueries {
    private static final QueryCache.Query<List<Checks>> CHECKS =
            new QueryCache.Query<>(rows -> 2_000 + 200 * rows.size(), "check_day");

    record Checks(String name, long checks, long items) {}

    record ItemChecks(String name, int itemIndex, long checks) {}

    private final Session session;
    private final QueryCache cache;
    private final Clock clock;
    private final ReadModelQueries readModelQueries;

    @Inject
    CheckMeasureQueries(Session session, QueryCache cache, Clock clock, ReadModelQueries readModelQueries) {
        this.session = session;
        this.cache = cache;
        this.clock = clock;
        this.readModelQueries = readModelQueries;
    }

    Map<String, Measures> read(BookSelection selection) {
        Sql checks = checks(selection);
        if (selection.needsParties()) {
            return byHolders(selection, checks);
        }
        Sql query = Sql.of(
                "SELECT name, SUM(checks) AS checks, COUNT(DISTINCT ref, item_index) AS items FROM (?) c GROUP BY name",
                checks);
        UnaryOperator<String> naming = selection.naming();
        return cache.get(CHECKS, query.asKey(), () -> query.list(session, Checks.class)).stream()
                .collect(Collectors.toMap(
                        row -> naming.apply(row.name()), row -> measures(row.checks(), row.items()), Measures::plus));
    }

    /** The rows {@code name, ref, item_index, checks}. Today in UTC can be tomorrow for the brand, so no day is later than the brand's today. */
    private Sql checks(BookSelection selection) {
        BookPeriod period = selection.period();
        long first = period.first().toEpochDay();
        long last = period.last().toEpochDay();
        long today = LocalDate.ofInstant(clock.instant(), period.zone()).toEpochDay();
        Sql name = switch (selection.by()) {
            case PRODUCT -> Sql.of("product_id");
            case PLACE -> Sql.of("place");
            case COUNTRY -> Sql.of("LEFT(place, 2)");
            case DAY, MONTH -> Sql.of("CAST(INTERVAL(LEAST(own_day, ?), ?) AS CHAR(4))", today, selection.startDays());
            case TOTAL, PARTY -> Sql.of("''");
        };
        return Sql.of(
                "SELECT ? AS name, ref, item_index, checks FROM (?) d JOIN (?) b USING (ref) WHERE LEAST(own_day, ?) BETWEEN ? AND ? AND ? AND ?",
                name,
                byOwnDay(first, last),
                StockQueries.productsOfBatches(),
                today,
                first,
                last,
                Sql.of("TRUE")
                        .andIf(
                                !selection.goods().product().isEmpty(),
                                "product_id = ?",
                                selection.goods().product()),
                SqlList.inPlace(selection.place(), Sql.of("place")));
    }

    List<GoodsOverviewService.CheckedItem> oftenChecked(ProductId product, int checksMin, int rowsMax) {
        return Sql.of(
                        "SELECT s.ref, s.item_index, s.checks, (SELECT COUNT(DISTINCT region) FROM item_check c WHERE c.ref = s.ref"
                                + " AND c.item_index = s.item_index AND c.region <> '') AS regions FROM (SELECT * FROM item_check_sum"
                                + " WHERE ? ORDER BY checks DESC LIMIT ?) s ORDER BY s.checks DESC, s.ref, s.item_index",
                        Sql.of("checks >= ?", checksMin)
                                .andIf(
                                        !product.isEmpty(),
                                        "ref IN (SELECT b.ref FROM code_batch b WHERE b.product_id = ?)",
                                        product),
                        rowsMax)
                .list(
                        session,
                        row -> new GoodsOverviewService.CheckedItem(
                                new BatchRef(row.getString("ref")),
                                row.getInt("item_index"),
                                row.getInt("checks"),
                                row.getInt("regions")));
    }

    /** The database cannot join items with their ranges quickly, so they are matched here, one batch at a time. */
    private Map<String, Measures> byHolders(BookSelection selection, Sql checks) {
        Map<BatchRef, List<ItemChecks>> byBatch = new HashMap<>();
        Sql.of(
                "SELECT name, ref, item_index, SUM(checks) AS checks FROM (?) c GROUP BY ref, item_index, name ORDER BY ref, item_index",
                checks)
                .stream(
                        session,
                        row -> byBatch.computeIfAbsent(new BatchRef(row.getString("ref")), ref -> new ArrayList<>())
                                .add(new ItemChecks(
                                        row.getString("name"), row.getInt("item_index"), row.getLong("checks"))));
        UnaryOperator<String> naming = selection.naming();
        Map<String, Measures> sums = new HashMap<>();
        byBatch.forEach((ref, items) -> {
            NavigableMap<Integer, PartyId> holders =
                    holders(ref, items.getFirst().itemIndex(), items.getLast().itemIndex());
            for (ItemChecks item : items) {
                PartyId holder = Objects.requireNonNull(holders.floorEntry(item.itemIndex()))
                        .getValue();
                if (selection.parties().map(parties -> parties.contains(holder)).orElse(true)) {
                    sums.merge(
                            selection.by() == BookGrouping.PARTY ? holder.value() : naming.apply(item.name()),
                            measures(item.checks(), 1),
                            Measures::plus);
                }
            }
        });
        return sums;
    }

    /** By the first index of each range; "" before the release. */
    private NavigableMap<Integer, PartyId> holders(BatchRef ref, int first, int last) {
        NavigableMap<Integer, PartyId> holders = new TreeMap<>();
        ItemStateRun.within(readModelQueries.runs(ref, first, last), first, last)
                .forEach(run -> holders.put(run.first(), run.state().custody().holder()));
        return holders;
    }

    private static Measures measures(long checks, long items) {
        return new Measures(Map.of(Measure.CHECKS, checks, Measure.CHECKED, items));
    }

    /**
     * The rows {@code own_day, ref, item_index, place, checks} of these days since 1970, and of some beside them. Days are those of UTC, except that a
     * check has the month in which it was made in the brand's zone.
     */
    private static Sql byOwnDay(long first, long last) {
        return Sql.of(
                """
                SELECT epoch_day AS own_day, ref, item_index, place, checks - in_other_month AS checks FROM item_check_day
                WHERE epoch_day BETWEEN ? AND ? AND checks > in_other_month
                UNION ALL SELECT epoch_day + IF(DAYOFMONTH(DATE '1970-01-01' + INTERVAL epoch_day DAY) = 1, -1, 1), ref, item_index, place, in_other_month
                FROM item_check_day WHERE epoch_day IN (?) AND in_other_month > 0""",
                first,
                last + 1,
                LongStream.rangeClosed(first - 1, last + 1)
                        .filter(day -> LocalDate.ofEpochDay(day).getDayOfMonth() == 1
                                || LocalDate.ofEpochDay(day + 1).getDayOfMonth() == 1)
                        .boxed()
                        .toList());
    }
}
