package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Lists the signed-in brand's products and orders of codes. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductListQueries {
    /** The days for which a product's checks are summed up. */
    private static final int CHECKED_DAYS = 30;

    /** A product for choosing. */
    public record ProductName(String id, String gtin, String name) {}

    /** A product with its codes on the chain, its items in stock or on the way, and its checks of the last 30 days. */
    public record ProductRow(Product product, long codes, long inMarket, long checks) {}

    /** An order for choosing. */
    public record OrderName(BatchRef ref, String product) {}

    /** The last stretch of an order's items that are not released, counted from 0, and the number of such items before it. */
    public record Unreleased(int first, int last, long others) {}

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final Session session;
    private final GoodsSumQueries goodsSumQueries;
    private final BatchLotAndProductQueries batchLotAndProductQueries;
    private final ProductSearchQueries productSearchQueries;

    @Inject
    ProductListQueries(
            Databases databases,
            CurrentUser user,
            Clock clock,
            Session session,
            GoodsSumQueries goodsSumQueries,
            BatchLotAndProductQueries batchLotAndProductQueries,
            ProductSearchQueries productSearchQueries) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.session = session;
        this.goodsSumQueries = goodsSumQueries;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
        this.productSearchQueries = productSearchQueries;
    }

    /** The text is a part of a name, GTIN or SKU. */
    public ListRows<ProductRow> products(ListQuery query) {
        return read(() -> productSearchQueries.pageOfProducts(query, lastUncountedDay()))
                .load(ids -> read(() -> rows(ids.stream().map(ProductId::new).toList())));
    }

    private long lastUncountedDay() {
        return Duration.ofMillis(clock.millis()).toDays() - CHECKED_DAYS;
    }

    private List<ProductRow> rows(List<ProductId> ids) {
        Map<ProductId, Long> codes = goodsSumQueries.itemsByProduct(ids, GoodsSumQueries.Counted.ALL);
        Map<ProductId, Long> inMarket = goodsSumQueries.itemsByProduct(ids, GoodsSumQueries.Counted.IN_MARKET);
        Map<ProductId, Long> checks = Sql.of(
                        "SELECT product_id, SUM(checks) FROM check_day WHERE product_id IN (?) AND epoch_day > ? GROUP BY product_id",
                        ids,
                        lastUncountedDay())
                .sumsBy(session, ProductId::new);
        return session.findMultiple(Product.class, Identifier.values(ids)).stream()
                .map(one -> new ProductRow(
                        one,
                        codes.getOrDefault(one.id(), 0L),
                        inMarket.getOrDefault(one.id(), 0L),
                        checks.getOrDefault(one.id(), 0L)))
                .toList();
    }

    /** Every product that is not withdrawn, by name. */
    public List<ProductName> names() {
        return read(() -> Sql.of("SELECT id, gtin, name FROM product WHERE withdrawn = 0 ORDER BY name, id")
                .list(
                        session,
                        row -> new ProductName(row.getString("id"), row.getString("gtin"), row.getString("name"))));
    }

    public long productCount() {
        return read(() -> Sql.of("SELECT COUNT(*) FROM product").number(session));
    }

    public long orderCount() {
        return read(() -> Sql.of("SELECT COUNT(*) FROM code_batch").number(session));
    }

    /** The orders of a product, or of all for ""; newest first. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public ListRows<CodeBatch> orders(ProductId product, ListQuery query) {

        return read(() -> productSearchQueries.pageOfOrders(product, query))
                .load(ids -> read(() -> session.findMultiple(CodeBatch.class, ids)));
    }

    /** Every order that is on the chain, newest first. */
    public List<OrderName> certifiedOrders() {
        return read(() -> Sql.of(
                        "SELECT b.ref, p.name FROM (?) b JOIN product p ON p.id = b.product_id ORDER BY b.leaf_index DESC",
                        StockQueries.productsOfBatches())
                .list(session, row -> new OrderName(new BatchRef(row.getString("ref")), row.getString("name"))));
    }

    /** By the order, for those that have such items. */
    public Map<BatchRef, Unreleased> unreleased() {
        return read(goodsSumQueries::unreleased).stream()
                .collect(Collectors.toMap(
                        GoodsSumQueries.UnreleasedItems::ref,
                        items -> new Unreleased(
                                items.runFirst(),
                                items.runLast(),
                                items.total() - (items.runLast() - items.runFirst() + 1))));
    }

    /** Those of these orders that are on the chain. */
    public List<BatchRef> certified(List<BatchRef> refs) {
        return read(() -> batchLotAndProductQueries.productsByRef(Set.copyOf(refs))).keySet().stream()
                .sorted()
                .toList();
    }

    /** The number of an order's items by their status. */
    public Map<String, Long> itemsOf(BatchRef ref) {
        return read(() -> goodsSumQueries.itemsByStatus(ref));
    }

    private <T> T read(Supplier<T> query) {
        return databases.inTransaction(user.required().organisation(), query);
    }

    /** The names of these products by their id. */
    public Map<String, String> names(Collection<ProductId> ids) {
        return read(() -> Sql.of("SELECT id, name FROM product WHERE id IN (?)", ids)
                        .list(session, row -> Map.entry(row.getString("id"), row.getString("name"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
