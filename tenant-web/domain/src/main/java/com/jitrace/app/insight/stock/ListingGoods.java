package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.arrival.Arrivals;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsGroup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Comparator;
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
public class ListingGoods {
    private static final String KEY = "ref, custodian, addressee, place, status";

    private static final String NEWEST_FIRST = ("since, " + KEY).replace(",", " DESC,") + " DESC";

    private final Databases databases;
    private final KnownNames names;
    private final CurrentUser user;
    private final Clock clock;

    @Inject
    ListingGoods(Databases databases, KnownNames names, CurrentUser user, Clock clock) {
        this.databases = databases;
        this.names = names;
        this.user = user;
        this.clock = clock;
    }

    public ListRows<GoodsRow> list(GoodsFilter filter, ListQuery query) {
        Sql movable = movable();
        SqlList list = new SqlList(KEY, Sql.of("rm_holding WHERE ?", condition(filter)), NEWEST_FIRST)
                .sortable("items", "items")
                .sortable("since", "since")
                .sortable("batch", "ref")
                .sortable(
                        "product",
                        Sql.of("(SELECT LEFT(name, 60) FROM product WHERE id = product_id)"),
                        Sql.of("FIELD(ref, ?)", query.sort().equals("product") ? batchesOfOthersByName() : List.of()))
                .sortable(
                        "holder",
                        Sql.of(
                                "FIELD(CAST(custodian AS BINARY), ?)",
                                query.sort().equals("holder") ? byName(names.parties(), name -> name) : List.of()));
        return databases.of(
                user.required().organisation(),
                session -> list.read(session, query, rest -> rows(session, movable, rest)));
    }

    /** The rows that have been at this stage longest; the others are not counted. */
    public List<GoodsRow> oldest(GoodsFilter filter, int rowsMax) {
        Sql source = Sql.of("rm_holding WHERE ? ORDER BY since, " + KEY + " LIMIT ?", condition(filter), rowsMax);
        Sql movable = movable();
        return databases.of(user.required().organisation(), session -> rows(session, movable, source));
    }

    /** The names of their products are in the brands' databases. */
    private List<String> batchesOfOthersByName() {
        List<String> refs = databases.of(
                user.required().organisation(),
                Sql.of("SELECT DISTINCT ref FROM rm_holding WHERE product_id = '' AND ?", names.followed())::texts);
        return byName(names.products(refs), KnownNames.BatchProduct::name);
    }

    private static <T> List<String> byName(Map<String, T> things, Function<T, String> name) {
        return things.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(name, String.CASE_INSENSITIVE_ORDER)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Newest first, for programs; it counts only the first rows. */
    public ListPage<GoodsRow> page(GoodsFilter filter, int number) {
        Sql source = Sql.of("rm_holding WHERE ?", condition(filter));
        Sql movable = movable();
        return databases.of(
                user.required().organisation(),
                session -> ListPage.read(
                        session,
                        source,
                        number,
                        limit -> rows(session, movable, Sql.of("? ORDER BY " + NEWEST_FIRST + " ?", source, limit))));
    }

    /** The number of items that fit. */
    public long items(GoodsFilter filter) {
        return sum(condition(filter));
    }

    /** The number of items that fit and whose next step this organisation can record. */
    public long movableItems(GoodsFilter filter) {
        return sum(Sql.of("? AND ?", condition(filter), movable()));
    }

    private Sql condition(GoodsFilter filter) {
        Arrivals arrivals = arrivals();
        return filter.condition(
                names, arrivals, () -> databases.of(user.required().organisation(), arrivals::place));
    }

    private Arrivals arrivals() {
        return new Arrivals("rm_holding", clock.millis());
    }

    private long sum(Sql condition) {
        return databases.of(
                user.required().organisation(), Sql.of("SELECT SUM(items) FROM rm_holding WHERE ?", condition)::number);
    }

    /** The labels of the outermost cases and pallets in which these groups are on their way to this organisation. */
    public Map<GoodsGroup, List<String>> arrivingIn(List<GoodsGroup> groups) {
        List<String> refs = groups.stream()
                .filter(group -> names.ownParties().contains(group.addressee()))
                .map(GoodsGroup::ref)
                .toList();
        if (refs.isEmpty()) {
            return Map.of();
        }
        // the chain nests units four deep at most
        Sql query = Sql.of("""
                SELECT DISTINCT r.ref, r.custodian, r.addressee, r.place, r.status, COALESCE(l.sscc, d.id, c.id, b.id, a.id) AS label
                FROM rm_run r JOIN rm_unit a ON a.id = r.unit LEFT JOIN rm_unit b ON b.id = a.inside
                  LEFT JOIN rm_unit c ON c.id = b.inside LEFT JOIN rm_unit d ON d.id = c.inside
                  LEFT JOIN unit_label l ON l.unit_id = COALESCE(d.id, c.id, b.id, a.id)
                WHERE r.addressee IN (?) AND r.ref IN (?) ORDER BY label""", names.ownParties(), refs);
        return databases
                .of(
                        user.required().organisation(),
                        session -> query.list(session, row -> Map.entry(group(row), row.getString(6))))
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** The countries in which it has seen goods, and those to which goods were sent. */
    public List<String> countries() {
        return databases.of(user.required().organisation(), ListingGoods::places).stream()
                .filter(place -> !place.isEmpty())
                .map(region -> region.substring(0, 2))
                .distinct()
                .toList();
    }

    /** Each query reads one entry of an index for each value, and not all goods. */
    private static List<String> places(Session session) {
        Map<String, String> destinations = Arrivals.destinations(session);
        return Stream.concat(
                        Sql.of("SELECT DISTINCT place FROM rm_holding").texts(session).stream(),
                        Sql.of("SELECT DISTINCT addressee FROM rm_holding").texts(session).stream()
                                .map(party -> destinations.getOrDefault(party, "")))
                .toList();
    }

    /** The items of the rows with these {@linkplain GoodsRow#key keys}; empty when one of the rows has changed since it was shown. */
    public Optional<Selection> chosen(Set<String> keys) {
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
    public Optional<Selection> allBut(GoodsFilter filter, long shownItems, Set<String> keys) {
        return select(
                condition(filter),
                rows -> rows.stream().mapToLong(GoodsRow::items).sum() == shownItems
                        && rows.stream().map(GoodsRow::key).toList().containsAll(keys),
                key -> !keys.contains(key));
    }

    private Optional<Selection> select(Sql condition, Predicate<List<GoodsRow>> asShown, Predicate<String> wanted) {
        Sql movable = movable();
        return databases.of(user.required().organisation(), session -> {
            List<GoodsRow> rows = rows(session, movable, Sql.of("rm_holding WHERE ? AND ?", condition, movable));
            if (!asShown.test(rows)) {
                return Optional.empty();
            }
            return Optional.of(new Selection.OfRanges(rows.stream()
                    .filter(row -> wanted.test(row.key()))
                    .flatMap(row -> ranges(session, row.group()).stream())
                    .toList()));
        });
    }

    private static List<Selection.Range> ranges(Session session, GoodsGroup group) {
        return Sql.of("SELECT first_index, last_index FROM rm_run WHERE ?", group.condition())
                .list(session, run -> new Selection.Range(group.ref(), run.getInt(1), run.getInt(2)));
    }

    /** Items that are not released have no holder, and stand only in their brand's read model. */
    private Sql movable() {
        return Sql.of(
                "(status IN ('issued', 'released') AND (addressee IN (?) OR addressee = '' AND custodian IN ('', ?)))",
                names.ownParties(),
                names.ownParties());
    }

    private List<GoodsRow> rows(Session session, Sql movable, Sql source) {
        return Sql.of(
                        "SELECT " + KEY + ", items, since, ?, usual_millis, ?, ? FROM ?",
                        arrivals().isLate(),
                        movable,
                        arrivals().isDelivered(),
                        source)
                .list(
                        session,
                        row -> new GoodsRow(
                                group(row),
                                row.getInt(6),
                                row.getLong(7),
                                row.getBoolean(8),
                                row.getLong(9),
                                row.getBoolean(10),
                                row.getBoolean(11)));
    }

    static GoodsGroup group(ResultSet row) throws SQLException {
        return new GoodsGroup(row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getString(5));
    }
}
