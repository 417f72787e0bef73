package com.jitrace.app.insight.stock;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.hibernate.Session;

/** The order of the list of goods that a query asks for. Make and use it outside transactions. */
record GoodsOrder(ListQuery query, Databases databases, OrganisationId self, GoodsNameQueries names) {
    static final String KEY = "ref, custodian, addressee, place, status";
    static final String NEWEST_FIRST = ("since, " + KEY).replace(",", " DESC,") + " DESC";

    static final int FIRST_HOLDERS = 10;

    /** Holders without a known name come before the others. */
    Sql ofFirstHolders(List<String> all) {
        return query.descending()
                ? Sql.of("custodian IN (?)", all.reversed().subList(0, FIRST_HOLDERS))
                : Sql.of("custodian NOT IN (?)", all.subList(FIRST_HOLDERS, all.size()));
    }

    List<String> holders() {
        return byName(names.parties(), name -> name);
    }

    /** The names of their products are in the brands' databases. */
    List<String> batchesOfOthersByName(Session session) {
        Sql query = Sql.of("SELECT DISTINCT ref FROM rm_holding WHERE product_id = '' AND ?", names.followed());
        List<String> refs = databases.inTransaction(self, () -> query.texts(session));
        return byName(names.products(refs), GoodsNameQueries.BatchProduct::name);
    }

    private static <T> List<String> byName(Map<String, T> things, Function<T, String> name) {
        return things.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(name, String.CASE_INSENSITIVE_ORDER)))
                .map(Map.Entry::getKey)
                .toList();
    }
}
