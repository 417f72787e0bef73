package com.jitrace.app.insight.numbers;

import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.arrival.DeliveryStateQueries;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Sums up the goods that the signed-in organisation follows, its sales, and the checks of its own products. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class GoodsOverviewQueries {
    private static final int CHECKS_MIN = 2;
    private static final int OFTEN_CHECKED_MAX = 10;

    /** Paging, sorting and searching a table of sums would otherwise read all goods again. */
    private static final QueryCache.Query<Map<String, StockCounts>> GOODS =
            sumsOver(GoodsSumQueries.HOLDINGS_TABLE, DeliveryStateQueries.CONFIRMATIONS);

    private static final QueryCache.Query<Map<String, StockCounts>> SALES = sumsOver(GoodsSumQueries.SALES_TABLE);
    private static final QueryCache.Query<Map<String, StockCounts>> CHECKS = sumsOver("check_day");

    private record Sums(QueryCache.Query<Map<String, StockCounts>> kind, Sql query) {}

    /** The sums name the product only for the organisation's own goods. */
    private static final String PRODUCT_OR_BATCH = "IF(product_id = '', ref, product_id)";

    /**
     * What is summed up.
     *
     * @param days of sales and checks, with today (UTC) as the last one
     * @param product its id, or ""
     * @param place ISO 3166 country or region, or ""
     */
    public record Cut(int days, String product, String place) {}

    /** An item with all its checks so far; the index counts from 0. */
    public record CheckedItem(String ref, int index, int checks, int regions) {}

    private final Databases databases;
    private final GoodsNameQueries goodsNameQueries;
    private final CurrentUser user;
    private final Clock clock;
    private final QueryCache cache;
    private final Session session;
    private final CheckHistoryRepository checkHistoryRepository;
    private final DeliveryStateQueries.Factory arrivalQueriesFactory;

    @Inject
    GoodsOverviewQueries(
            Databases databases,
            GoodsNameQueries goodsNameQueries,
            CurrentUser user,
            Clock clock,
            QueryCache cache,
            Session session,
            CheckHistoryRepository checkHistoryRepository,
            DeliveryStateQueries.Factory arrivalQueriesFactory) {
        this.cache = cache;
        this.databases = databases;
        this.goodsNameQueries = goodsNameQueries;
        this.user = user;
        this.clock = clock;
        this.session = session;
        this.checkHistoryRepository = checkHistoryRepository;
        this.arrivalQueriesFactory = arrivalQueriesFactory;
    }

    /** By region or country; "" where none is known. Goods on the way count where they left, delivered ones at their receiver. */
    public Map<String, StockCounts> byRegion(Cut cut) {
        return read(goods(this::placeOfGoods, cut), sales("place", cut), checks("place", cut)).entrySet().stream()
                .collect(Collectors.toMap(
                        place -> AreaHierarchy.fromChain(place.getKey()), Map.Entry::getValue, StockCounts::plus));
    }

    /** By party id. Goods on the way count for their receiver. */
    public Map<String, StockCounts> byHolder(Cut cut) {
        return read(
                goods(arrivals -> Sql.of("IF(addressee = '', custodian, addressee)"), cut), sales("custodian", cut));
    }

    /** Sales and checks of each day that had some. */
    public Map<LocalDate, StockCounts> byDay(Cut cut) {
        return read(sales("epoch_day", cut), checks("epoch_day", cut)).entrySet().stream()
                .collect(Collectors.toMap(
                        day -> LocalDate.ofEpochDay(Long.parseLong(day.getKey())), Map.Entry::getValue));
    }

    public Map<GoodsNameQueries.BatchProduct, StockCounts> byProduct(Cut cut) {
        Map<String, StockCounts> sums = read(
                goods(arrivals -> Sql.of(PRODUCT_OR_BATCH), cut),
                sales(PRODUCT_OR_BATCH, cut),
                checks("product_id", cut));
        Map<String, GoodsNameQueries.BatchProduct> products = new HashMap<>(goodsNameQueries.ownProducts());
        products.putAll(goodsNameQueries.products(
                sums.keySet().stream().filter(key -> !products.containsKey(key)).toList()));
        return sums.entrySet().stream()
                .filter(sum -> products.containsKey(sum.getKey()))
                .collect(Collectors.toMap(
                        sum -> Objects.requireNonNull(products.get(sum.getKey())),
                        Map.Entry::getValue,
                        StockCounts::plus));
    }

    /** The brand's items with the most checks, of one product or of all (""). */
    public List<CheckedItem> oftenChecked(String product) {
        Sql query = Sql.of(
                "SELECT s.ref, s.item_index, s.checks, (SELECT COUNT(DISTINCT region) FROM item_check c WHERE c.ref = s.ref"
                        + " AND c.item_index = s.item_index AND c.region <> '') AS regions FROM (SELECT * FROM item_check_sum"
                        + " WHERE checks >= ? AND ? ORDER BY checks DESC LIMIT ?) s ORDER BY s.checks DESC, s.ref, s.item_index",
                CHECKS_MIN,
                goodsNameQueries.batches("", product),
                OFTEN_CHECKED_MAX);
        return databases.inTransaction(
                user.required().organisation(),
                () -> query.list(
                        session,
                        row -> new CheckedItem(
                                row.getString("ref"),
                                row.getInt("item_index"),
                                row.getInt("checks"),
                                row.getInt("regions"))));
    }

    /** The checks of an item; none unless it is the signed-in brand's. */
    public CheckHistory checksOf(String ref, int index) {
        return databases.inTransaction(
                user.required().organisation(), () -> checkHistoryRepository.of(ref, index, clock.millis()));
    }

    private Sql placeOfGoods(DeliveryStateQueries arrivals) {
        return databases.readOnly(user.required().organisation(), arrivals::place);
    }

    private Sums goods(Function<DeliveryStateQueries, Sql> key, Cut cut) {
        DeliveryStateQueries arrivals = databases.readOnly(
                user.required().organisation(), arrivalQueriesFactory.create("h", clock.millis())::prepared);
        return new Sums(
                GOODS,
                Sql.of(
                        "SELECT name, SUM(IF(way, 0, items)) AS stock, SUM(IF(way, items, 0)) AS on_the_way, SUM(IF(late, items, 0)) AS overdue, 0 AS sold, 0 AS checks FROM"
                                + " (SELECT ? AS name, ? AS way, ? AS late, items FROM ? WHERE status = 'released' AND ? AND ?) g GROUP BY name",
                        key.apply(arrivals),
                        arrivals.isOnTheWay(),
                        arrivals.isLate(),
                        goodsNameQueries.followedGoods(),
                        goodsNameQueries.batches("", cut.product()),
                        cut.place().isEmpty()
                                ? GoodsListQueries.at("")
                                : GoodsListQueries.at(cut.place(), placeOfGoods(arrivals))));
    }

    private Sums sales(String key, Cut cut) {
        return new Sums(
                SALES,
                Sql.of(
                        "SELECT " + key
                                + " AS name, 0 AS stock, 0 AS on_the_way, 0 AS overdue, SUM(items) AS sold, 0 AS checks"
                                + " FROM (?) s WHERE ? AND ? GROUP BY name",
                        GoodsSumQueries.salesFollowedBy(goodsNameQueries.ownParties()),
                        within(cut),
                        goodsNameQueries.batches("", cut.product())));
    }

    private Sums checks(String key, Cut cut) {
        return new Sums(
                CHECKS,
                Sql.of(
                        "SELECT " + key
                                + " AS name, 0 AS stock, 0 AS on_the_way, 0 AS overdue, 0 AS sold, SUM(checks) AS checks"
                                + " FROM check_day WHERE ? GROUP BY name",
                        within(cut).andIf(!cut.product().isEmpty(), "product_id = ?", Sql.ascii(cut.product()))));
    }

    private Sql within(Cut cut) {
        return Sql.of(
                "epoch_day > ? AND ?",
                Duration.ofMillis(clock.millis()).toDays() - cut.days(),
                GoodsListQueries.at(cut.place()));
    }

    /** A query that names each partner has about 100 KB. */
    private static QueryCache.Query<Map<String, StockCounts>> sumsOver(String... tables) {
        return new QueryCache.Query<>(sums -> 100_000 + 200 * sums.size(), tables);
    }

    private Map<String, StockCounts> read(Sums... all) {
        return databases.readOnly(user.required().organisation(), () -> {
            // an open page is renewed only once for a change at another web node
            cache.recheck();
            return Arrays.stream(all)
                    .flatMap(sums ->
                            cache
                                    .get(sums.kind(), sums.query().asKey(), () -> figures(sums.query()))
                                    .entrySet()
                                    .stream())
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, StockCounts::plus));
        });
    }

    private Map<String, StockCounts> figures(Sql query) {
        return query
                .list(
                        session,
                        row -> Map.entry(
                                row.getString("name"),
                                new StockCounts(
                                        row.getLong("stock"),
                                        row.getLong("on_the_way"),
                                        row.getLong("overdue"),
                                        row.getLong("sold"),
                                        row.getLong("checks"))))
                .stream()
                .filter(one -> !one.getValue().equals(StockCounts.NONE))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, StockCounts::plus));
    }
}
