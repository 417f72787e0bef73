package com.jitrace.app.insight.stock;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.hibernate.Session;

/** Sorts the list of goods. Call it outside transactions. */
@Dependent
class GoodsListSortQueries {
    static final String KEY = "ref, custodian, addressee, place, status";
    static final String NEWEST_FIRST = ("since, " + KEY).replace(",", " DESC,") + " DESC";

    private static final int FIRST_PRODUCTS = 200;
    private static final int FIRST_HOLDERS = 10;

    private final Databases databases;
    private final CurrentUser currentUser;
    private final GoodsNameQueries goodsNameQueries;
    private final GoodsSumQueries goodsSumQueries;
    private final Session session;

    @Inject
    GoodsListSortQueries(
            Databases databases,
            CurrentUser currentUser,
            GoodsNameQueries goodsNameQueries,
            GoodsSumQueries goodsSumQueries,
            Session session) {
        this.databases = databases;
        this.currentUser = currentUser;
        this.goodsNameQueries = goodsNameQueries;
        this.goodsSumQueries = goodsSumQueries;
        this.session = session;
    }

    /** The followed goods that meet the condition, with the orders that a query can ask for. */
    SqlList sortable(ListQuery query, Sql condition) {
        return new SqlList(KEY, Sql.of("? WHERE ?", goodsNameQueries.followedGoods(), condition), NEWEST_FIRST)
                .sortable("items", "items")
                .sortable("since", "since")
                .sortable("batch", "ref")
                .sortable(
                        "product",
                        Sql.of("(SELECT LEFT(name, 60) FROM product WHERE id = product_id)"),
                        Sql.of("product_id"),
                        Sql.of("FIELD(ref, ?)", query.sort().equals("product") ? batchesOfOthersByName() : List.of()))
                .sortable(
                        "holder",
                        Sql.of(
                                "FIELD(CAST(custodian AS BINARY), ?)",
                                query.sort().equals("holder") ? holdersByName() : List.of()));
    }

    /** For an order by names, which no index has: a condition for the rows with which it begins. If they fill a page, the others need no sorting. */
    Optional<Sql> beginning(ListQuery query) {
        return switch (query.sort()) {
            case "product" -> Optional.of(ofFirstProducts(query.descending()));
            case "holder" ->
                Optional.of(holdersByName())
                        .filter(all -> all.size() > FIRST_HOLDERS)
                        .map(all -> ofFirstHolders(all, query.descending()));
            default -> Optional.empty();
        };
    }

    /** The goods of other brands come before the own. */
    private Sql ofFirstProducts(boolean descending) {
        Sql direction = Sql.of(descending ? "DESC" : "ASC");
        List<String> ids = databases.readOnly(
                currentUser.required().organisation(),
                () -> Sql.of(
                                "SELECT id FROM product ORDER BY LEFT(name, 60) ?, id ? LIMIT ?",
                                direction,
                                direction,
                                FIRST_PRODUCTS)
                        .texts(session));
        return Sql.of(descending ? "product_id IN (?)" : "product_id IN ('', ?)", ids);
    }

    /** Holders without a known name come before the others. */
    private static Sql ofFirstHolders(List<String> all, boolean descending) {
        return descending
                ? Sql.of("custodian IN (?)", all.reversed().subList(0, FIRST_HOLDERS))
                : Sql.of("custodian NOT IN (?)", all.subList(FIRST_HOLDERS, all.size()));
    }

    private List<String> holdersByName() {
        return byName(goodsNameQueries.parties(), name -> name);
    }

    /** The names of their products are in the brands' databases. */
    private List<String> batchesOfOthersByName() {
        List<String> ownParties = goodsNameQueries.ownParties();
        List<String> refs = databases.inTransaction(
                currentUser.required().organisation(), () -> goodsSumQueries.batchesOfOtherBrands(ownParties));
        return byName(goodsNameQueries.products(refs), GoodsNameQueries.BatchProduct::name);
    }

    private static <T> List<String> byName(Map<String, T> things, Function<T, String> name) {
        return things.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(name, String.CASE_INSENSITIVE_ORDER)))
                .map(Map.Entry::getKey)
                .toList();
    }
}
