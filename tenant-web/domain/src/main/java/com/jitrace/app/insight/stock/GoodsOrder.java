package com.jitrace.app.insight.stock;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The order of the list of goods that a query asks for. Make and use it outside transactions. */
record GoodsOrder(ListQuery query, Databases databases, OrganisationId self, GoodsNameQueries names) {
    static final String KEY = "ref, custodian, addressee, place, status";
    static final String NEWEST_FIRST = ("since, " + KEY).replace(",", " DESC,") + " DESC";

    private static final int FIRST_PRODUCTS = 200;
    private static final int FIRST_HOLDERS = 10;

    SqlList of(Sql condition) {
        return new SqlList(KEY, Sql.of("rm_holding WHERE ?", condition), NEWEST_FIRST)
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
                                query.sort().equals("holder") ? holders() : List.of()));
    }

    /** For an order by names, which no index has: a condition for the rows with which it begins. If they fill a page, the others need no sorting. */
    Optional<Sql> beginning() {
        return switch (query.sort()) {
            case "product" -> Optional.of(ofFirstProducts());
            case "holder" ->
                Optional.of(holders()).filter(all -> all.size() > FIRST_HOLDERS).map(this::ofFirstHolders);
            default -> Optional.empty();
        };
    }

    /** The goods of other brands come before the own. */
    private Sql ofFirstProducts() {
        Sql direction = Sql.of(query.descending() ? "DESC" : "ASC");
        List<String> ids = databases.read(
                self,
                Sql.of(
                        "SELECT id FROM product ORDER BY LEFT(name, 60) ?, id ? LIMIT ?",
                        direction,
                        direction,
                        FIRST_PRODUCTS)::texts);
        return Sql.of(query.descending() ? "product_id IN (?)" : "product_id IN ('', ?)", ids);
    }

    /** Holders without a known name come before the others. */
    private Sql ofFirstHolders(List<String> all) {
        return query.descending()
                ? Sql.of("custodian IN (?)", all.reversed().subList(0, FIRST_HOLDERS))
                : Sql.of("custodian NOT IN (?)", all.subList(FIRST_HOLDERS, all.size()));
    }

    private List<String> holders() {
        return byName(names.parties(), name -> name);
    }

    /** The names of their products are in the brands' databases. */
    private List<String> batchesOfOthersByName() {
        List<String> refs = databases.of(
                self,
                Sql.of("SELECT DISTINCT ref FROM rm_holding WHERE product_id = '' AND ?", names.followed())::texts);
        return byName(names.products(refs), GoodsNameQueries.BatchProduct::name);
    }

    private static <T> List<String> byName(Map<String, T> things, Function<T, String> name) {
        return things.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(name, String.CASE_INSENSITIVE_ORDER)))
                .map(Map.Entry::getKey)
                .toList();
    }
}
