package com.jitrace.app.insight.stock;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.hibernate.Session;

/** Sorts the products and holders of the list of goods by name. Call it outside transactions. */
@Dependent
class GoodsListSortQueries {

    private static final int FIRST_PRODUCTS = 200;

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

    List<String> firstProducts(boolean descending) {
        Sql direction = Sql.of(descending ? "DESC" : "ASC");
        return databases.readOnly(
                currentUser.required().organisation(),
                () -> Sql.of(
                                "SELECT id FROM product ORDER BY LEFT(name, 60) ?, id ? LIMIT ?",
                                direction,
                                direction,
                                FIRST_PRODUCTS)
                        .texts(session));
    }

    List<String> holdersByName() {
        return byName(goodsNameQueries.parties(), name -> name);
    }

    /** The names of their products are in the brands' databases. */
    List<String> batchesOfOthersByName() {
        List<PartyId> ownParties = goodsNameQueries.ownParties();
        List<BatchRef> refs = databases.inTransaction(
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
