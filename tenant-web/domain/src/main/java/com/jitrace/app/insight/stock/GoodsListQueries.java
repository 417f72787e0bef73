package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PagedRows;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.UnitStockQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Lists the goods that the signed-in organisation follows, and finds the items of chosen rows. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class GoodsListQueries {

    private static final String KEY = "ref, custodian, addressee, place, status";
    private static final String NEWEST_FIRST = ("since, " + KEY).replace(",", " DESC,") + " DESC";
    private static final int FIRST_HOLDERS = 10;

    /** @param namedProducts how many products the query names, each of which enlarges its key in the cache */
    private record Total(long number, int namedProducts) {}

    /** Counting takes longer than reading a page, and paging or sorting does not change the result. A query may name each partner. */
    private static final QueryCache.Query<Total> TOTAL = new QueryCache.Query<>(
            total -> 100_000 + 100 * total.namedProducts(),
            GoodsSumQueries.HOLDINGS_TABLE,
            "product",
            "code_batch",
            DeliveryStateQueries.CONFIRMATIONS);

    private final Databases databases;
    private final GoodsNameQueries goodsNameQueries;
    private final CurrentUser user;
    private final Clock clock;
    private final QueryCache cache;
    private final Session session;
    private final DeliveryStateQueries deliveryStateQueries;
    private final ItemRunRepository itemRunRepository;
    private final GoodsListSortQueries goodsListSortQueries;
    private final GoodsSumQueries goodsSumQueries;

    @Inject
    GoodsListQueries(
            Databases databases,
            GoodsNameQueries goodsNameQueries,
            CurrentUser user,
            Clock clock,
            QueryCache cache,
            Session session,
            DeliveryStateQueries deliveryStateQueries,
            ItemRunRepository itemRunRepository,
            GoodsListSortQueries goodsListSortQueries,
            GoodsSumQueries goodsSumQueries) {
        this.cache = cache;
        this.databases = databases;
        this.goodsNameQueries = goodsNameQueries;
        this.user = user;
        this.clock = clock;
        this.session = session;
        this.deliveryStateQueries = deliveryStateQueries;
        this.itemRunRepository = itemRunRepository;
        this.goodsListSortQueries = goodsListSortQueries;
        this.goodsSumQueries = goodsSumQueries;
    }

    public ListRows<GoodsRow> list(GoodsFilter filter, ListQuery query) {
        OrganisationId self = user.required().organisation();
        Sql movable = movable();
        Sql condition = condition(filter);

        if (query.rowsMax() > ListQuery.PAGE_ROWS_MAX) {
            // an export's count and rows are those of one moment
            SqlList all = sortable(query, condition);
            return databases.inTransaction(self, () -> all.read(session, query, rest -> rows(movable, rest)));
        }
        long total = total(filter, "COUNT(*)", condition);
        Function<Sql, ListRows<GoodsRow>> among = some ->
                sortable(query, some).read(total, query, rest -> databases.readOnly(self, () -> rows(movable, rest)));
        return beginning(query)
                .map(first -> among.apply(Sql.of("? AND ?", condition, first)))
                .filter(page -> page.rows().size() == Math.min(query.rowsMax(), total - page.offset()))
                .orElseGet(() -> among.apply(condition));
    }

    /** Incoming goods depend on further tables, and are found by an index. */
    private long total(GoodsFilter filter, String expression, Sql condition) {
        Sql query = Sql.of("SELECT " + expression + " FROM ? WHERE ?", followedGoods(), condition);
        int namedProducts = filter.text().isEmpty()
                ? 0
                : goodsNameQueries
                        .named(filter.text(), filter.product())
                        .ownProducts()
                        .size();
        return databases.readOnly(user.required().organisation(), () -> {
            cache.recheck();
            return filter.stage() == GoodsFilter.Stage.INCOMING
                    ? query.number(session)
                    : cache.get(TOTAL, query.asKey(), () -> new Total(query.number(session), namedProducts))
                            .number();
        });
    }

    /** The rows that have been at this stage longest; the others are not counted. */
    public List<GoodsRow> oldest(GoodsFilter filter, int rowsMax) {
        Sql source =
                Sql.of("? WHERE ? ORDER BY since, " + KEY + " LIMIT ?", followedGoods(), condition(filter), rowsMax);
        Sql movable = movable();
        return databases.inTransaction(user.required().organisation(), () -> rows(movable, source));
    }

    /** Newest first, for programs; it counts only the first rows. */
    public PagedRows<GoodsRow> page(GoodsFilter filter, int number) {
        Sql source = Sql.of("? WHERE ?", followedGoods(), condition(filter));
        Sql movable = movable();
        return databases.inTransaction(
                user.required().organisation(),
                () -> PagedRows.read(
                        session,
                        source,
                        number,
                        limit -> rows(movable, Sql.of("? ORDER BY " + NEWEST_FIRST + " ?", source, limit))));
    }

    /** The number of items that fit. */
    public long items(GoodsFilter filter) {
        return total(filter, "SUM(items)", condition(filter));
    }

    /** The number of items that fit and whose next step this organisation can record. */
    public long movableItems(GoodsFilter filter) {
        return total(filter, "SUM(items)", Sql.of("? AND ?", condition(filter), movable()));
    }

    private Sql condition(GoodsFilter filter) {
        DeliveryStateQueries.Conditions arrivals = filter.dependsOnArrivals()
                ? databases.readOnly(
                        user.required().organisation(), () -> deliveryStateQueries.prepared("h", clock.millis()))
                : arrivals();
        List<PartyId> holders = filter.holder().equals(GoodsFilter.SELF)
                ? goodsNameQueries.ownParties()
                : List.of(new PartyId(filter.holder()));
        return Sql.of(
                        "? AND ? AND ?",
                        stage(filter, arrivals),
                        named(filter),
                        filter.place().isEmpty()
                                ? Sql.of("TRUE")
                                : SqlList.inPlace(
                                        filter.place(),
                                        databases.inTransaction(
                                                user.required().organisation(),
                                                () -> deliveryStateQueries.place(arrivals))))
                .andIf(
                        !filter.holder().isEmpty(),
                        "custodian IN (?) AND NOT ? OR addressee IN (?) OR ? AND custodian = ''",
                        holders,
                        arrivals.isDelivered(),
                        holders,
                        filter.holder().equals(GoodsFilter.SELF));
    }

    /** The text names a product, a batch, or the number of one of the organisation's own lots. */
    private Sql named(GoodsFilter filter) {
        Sql batches = ofNamedGoods(filter.text(), filter.product());
        return filter.text().isEmpty()
                ? batches
                : Sql.of(
                        "(? OR ? AND ref IN (SELECT r.ref FROM (?) r JOIN production_lot l ON l.id = r.lot WHERE l.label = ?))",
                        batches,
                        ofNamedGoods("", filter.product()),
                        ItemQueries.rangesWithLot(),
                        filter.text());
    }

    private Sql stage(GoodsFilter filter, DeliveryStateQueries.Conditions arrivals) {
        return switch (filter.stage()) {
            case CURRENT -> Sql.of("status IN ('issued', 'released')");
            case ISSUED -> Sql.of("status = 'issued'");
            case STOCK -> Sql.of("status = 'released' AND NOT ?", arrivals.isOnTheWay());
            case INCOMING ->
                Sql.of(
                        "addressee IN (?) AND (custodian <> addressee OR NOT EXISTS (SELECT 1 FROM receiving_part gated WHERE gated.ref = h.ref))",
                        goodsNameQueries.ownParties());
            case WAY -> arrivals.isOnTheWay();
            case LATE -> arrivals.isLate();
            case SOLD -> Sql.of("status = 'sold'");
            case ENDED -> Sql.of("status NOT IN ('issued', 'released', 'sold')");
        };
    }

    private DeliveryStateQueries.Conditions arrivals() {
        return DeliveryStateQueries.conditions("h", clock.millis());
    }

    /** The labels of the outermost cases and pallets in which these groups are on their way to this organisation. */
    public Map<GoodsSumKey, List<String>> arrivingIn(List<GoodsSumKey> groups) {
        List<BatchRef> refs = groups.stream()
                .filter(group -> goodsNameQueries.ownParties().contains(group.addressee()))
                .map(GoodsSumKey::ref)
                .toList();
        if (refs.isEmpty()) {
            return Map.of();
        }
        Sql query = Sql.of(
                "SELECT DISTINCT r.ref, r.custodian, r.addressee, r.place, r.status, COALESCE(l.sscc, r.outermost) AS label"
                        + " FROM (?) r LEFT JOIN unit_label l ON l.unit_id = r.outermost ORDER BY label",
                UnitStockQueries.packedOnTheWay(goodsNameQueries.ownParties(), refs));
        return databases
                .inTransaction(
                        user.required().organisation(),
                        () -> query.list(session, row -> Map.entry(group(row), row.getString("label"))))
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** The countries in which it has seen goods, and those to which goods were sent. */
    public List<String> countries() {
        return databases.readOnly(user.required().organisation(), this::places).stream()
                .filter(place -> !place.isEmpty())
                .map(region -> region.substring(0, 2))
                .distinct()
                .toList();
    }

    private List<String> places() {
        Map<PartyId, String> destinations = deliveryStateQueries.destinations();
        return Stream.concat(
                        goodsSumQueries.places().stream(),
                        goodsSumQueries.addressees().stream().map(party -> destinations.getOrDefault(party, "")))
                .toList();
    }

    /** The items of the rows with these {@linkplain GoodsRow#key keys}; empty when one of the rows has changed since it was shown. */
    public Optional<GoodsSelection> chosen(Set<String> keys) {
        List<String> refs =
                keys.stream().map(key -> Sql.ascii(key.split("_", 2)[0])).toList();
        return select(
                Sql.of("ref IN (?)", refs),
                rows -> rows.stream().map(GoodsRow::key).toList().containsAll(keys),
                keys::contains);
    }

    /**
     * The movable items that fit a filter, without the rows with these keys; empty when the goods have changed since they were shown.
     *
     * @param shownItems what {@link #movableItems} answered for the page
     */
    public Optional<GoodsSelection> allBut(GoodsFilter filter, long shownItems, Set<String> keys) {
        return select(
                condition(filter),
                rows -> rows.stream().mapToLong(GoodsRow::items).sum() == shownItems
                        && rows.stream().map(GoodsRow::key).toList().containsAll(keys),
                key -> !keys.contains(key));
    }

    private Optional<GoodsSelection> select(
            Sql condition, Predicate<List<GoodsRow>> asShown, Predicate<String> wanted) {
        Sql movable = movable();
        return databases.inTransaction(user.required().organisation(), () -> {
            List<GoodsRow> rows = rows(movable, Sql.of("? WHERE ? AND ?", followedGoods(), condition, movable));
            if (!asShown.test(rows)) {
                return Optional.empty();
            }
            return Optional.of(new GoodsSelection.OfRanges(rows.stream()
                    .filter(row -> wanted.test(row.key()))
                    .flatMap(row -> ranges(row.group()).stream())
                    .toList()));
        });
    }

    private List<GoodsSelection.Range> ranges(GoodsSumKey group) {
        return itemRunRepository.of(group).stream()
                .map(row -> new GoodsSelection.Range(
                        row.ref(), row.run().first(), row.run().last()))
                .toList();
    }

    /** Items that are not released have no holder, and stand only in their brand's read model. */
    private Sql movable() {
        return Sql.of(
                "(status IN ('issued', 'released') AND (addressee IN (?) OR addressee = '' AND custodian IN ('', ?)))",
                goodsNameQueries.ownParties(),
                goodsNameQueries.ownParties());
    }

    private List<GoodsRow> rows(Sql movable, Sql source) {
        return Sql.of(
                        "SELECT " + KEY
                                + ", items, opened, since, ? AS late, usual_millis, ? AS movable, ? AS delivered FROM ?",
                        arrivals().isLate(),
                        movable,
                        arrivals().isDelivered(),
                        source)
                .list(
                        session,
                        row -> new GoodsRow(
                                group(row),
                                row.getInt("items"),
                                row.getInt("opened"),
                                row.getLong("since"),
                                row.getBoolean("late"),
                                row.getLong("usual_millis"),
                                row.getBoolean("movable"),
                                row.getBoolean("delivered")));
    }

    private static GoodsSumKey group(ResultSet row) throws SQLException {
        return new GoodsSumKey(
                new BatchRef(row.getString("ref")),
                new PartyId(row.getString("custodian")),
                new PartyId(row.getString("addressee")),
                row.getString("place"),
                row.getString("status"));
    }

    /** The followed goods that meet the condition, with the orders that a query can ask for. */
    private SqlList sortable(ListQuery query, Sql condition) {
        return new SqlList(KEY, Sql.of("? WHERE ?", followedGoods(), condition), NEWEST_FIRST)
                .sortable("items", "items")
                .sortable("since", "since")
                .sortable("batch", "ref")
                .sortable(
                        "product",
                        Sql.of("(SELECT LEFT(name, 60) FROM product WHERE id = product_id)"),
                        Sql.of("product_id"),
                        Sql.of(
                                "FIELD(ref, ?)",
                                query.sort().equals("product")
                                        ? goodsListSortQueries.batchesOfOthersByName()
                                        : List.of()))
                .sortable(
                        "holder",
                        Sql.of(
                                "FIELD(CAST(custodian AS BINARY), ?)",
                                query.sort().equals("holder") ? goodsListSortQueries.holdersByName() : List.of()));
    }

    /** No index has an order by names, so this selects the rows with which it begins. If they fill a page, the others need no sorting. */
    private Optional<Sql> beginning(ListQuery query) {
        return switch (query.sort()) {
            case "product" -> Optional.of(ofFirstProducts(query.descending()));
            case "holder" ->
                Optional.of(goodsListSortQueries.holdersByName())
                        .filter(all -> all.size() > FIRST_HOLDERS)
                        .map(all -> ofFirstHolders(all, query.descending()));
            default -> Optional.empty();
        };
    }

    /** The goods of other brands come before the organisation's own. */
    private Sql ofFirstProducts(boolean descending) {
        return Sql.of(
                descending ? "product_id IN (?)" : "product_id IN ('', ?)",
                goodsListSortQueries.firstProducts(descending));
    }

    /** Holders without a known name come before the others. */
    private static Sql ofFirstHolders(List<String> all, boolean descending) {
        return descending
                ? Sql.of("custodian IN (?)", all.reversed().subList(0, FIRST_HOLDERS))
                : Sql.of("custodian NOT IN (?)", all.subList(FIRST_HOLDERS, all.size()));
    }

    private Sql followedGoods() {
        return Sql.of("(?) h", GoodsSumQueries.followedBy(goodsNameQueries.ownParties()));
    }

    private Sql ofNamedGoods(String text, ProductId product) {
        if (text.isEmpty() && product.isEmpty()) {
            return Sql.of("TRUE");
        }
        GoodsNameQueries.NamedGoods named = goodsNameQueries.named(text, product);
        return named.ownProducts().isEmpty()
                ? Sql.of("ref IN (?)", named.batches())
                : Sql.of(
                        "(ref IN (SELECT b.ref FROM code_batch b WHERE b.product_id IN (?)) OR ref IN (?))",
                        named.ownProducts(),
                        named.batches());
    }
}
