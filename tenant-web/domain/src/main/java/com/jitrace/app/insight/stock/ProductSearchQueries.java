package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.listing.WordSearch;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds the products and the orders of codes that a typed text names, in the caller's transaction on a brand's database. */
@Dependent
public class ProductSearchQueries {
    /** Beside other words, a shorter number is a size or a model, which most GTINs would contain by chance. */
    private static final int GTIN_WORD_DIGITS_MIN = 5;

    private final Session session;

    @Inject
    ProductSearchQueries(Session session) {
        this.session = session;
    }

    /** Returns the first products by name, also withdrawn ones. */
    public List<ProductListQueries.ProductName> firstProducts(String text, int rowsMax) {
        return Sql.of("SELECT id, gtin, name FROM product p WHERE ? ORDER BY name LIMIT ?", named(text), rowsMax)
                .list(session, ProductListQueries.ProductName.class);
    }

    /** @param lastUncountedDay checks count from the day after this one */
    ListRows<String> pageOfProducts(ListQuery query, long lastUncountedDay) {
        Sql source = Sql.of(
                "product p ? WHERE ?",
                sortedSums(query.sort(), lastUncountedDay),
                Sql.of("p.withdrawn = 0").andIf(!query.text().isEmpty(), "?", named(query.text())));
        return new SqlList("p.id", source, "p.name, p.id")
                .sortable("product", "p.name")
                .sortable("gtin", "p.gtin")
                .sortable("sku", "p.sku")
                .sortable("count", "s.total")
                .sortable("inMarket", "s.total")
                .sortable("checks", "s.total")
                .keys(session, query);
    }

    ListRows<String> pageOfOrders(ProductId product, ListQuery query) {
        return new SqlList("b.ref", orders(query.text(), product), "b.ordered_at DESC, b.ref")
                .sortable("product", "p.name")
                .sortable("batch", "b.ref")
                .sortable("when", "b.ordered_at")
                .sortable("count", "b.count")
                .keys(session, query);
    }

    /** The limit does not apply to the batch whose reference is the text. */
    List<String> batches(String text, ProductId product, int rowsMax) {
        return Sql.of(
                        "(SELECT b.ref FROM ? AND b.ref = ?) UNION (SELECT b.ref FROM ? LIMIT ?)",
                        orders("", product),
                        Sql.ascii(text),
                        orders(text, product),
                        rowsMax)
                .texts(session);
    }

    List<ProductId> productIds(String text, ProductId product) {
        return Sql.of(
                        "SELECT p.id FROM product p WHERE ? ORDER BY p.id",
                        Sql.of("TRUE")
                                .andIf(!text.isEmpty(), "?", named(text))
                                .andIf(!product.isEmpty(), "p.id = ?", product))
                .ids(session, ProductId::new);
    }

    /** Joins {@code s.total} if the list is sorted by a sum. One pass over a table is faster than a look-up for each product. */
    private static Sql sortedSums(String column, long lastUncountedDay) {
        String join = "LEFT JOIN (?) s ON s.product_id = p.id";
        return switch (column) {
            case "count" -> Sql.of(join, GoodsSumQueries.totalsOfProducts(GoodsSumQueries.Counted.ALL));
            case "inMarket" -> Sql.of(join, GoodsSumQueries.totalsOfProducts(GoodsSumQueries.Counted.IN_MARKET));
            case "checks" ->
                Sql.of(
                        join,
                        Sql.of(
                                "SELECT product_id, SUM(checks) AS total FROM check_day USE INDEX (PRIMARY) WHERE epoch_day > ? GROUP BY product_id",
                                lastUncountedDay));
            default -> Sql.of("");
        };
    }

    /** Joins the orders {@code b} that the text names with their products {@code p}. An empty text or product stands for all. */
    private static Sql orders(String text, ProductId product) {
        return Sql.of(
                "code_batch b JOIN product p ON p.id = b.product_id WHERE ?",
                Sql.of("TRUE")
                        .andIf(!text.isEmpty(), "? OR b.ref = ?", named(text), Sql.ascii(text))
                        .andIf(!product.isEmpty(), "p.id = ?", product));
    }

    /** The condition for products {@code p} with each word of this text in name, SKU or GTIN, or with the GTIN of this scan. */
    private static Sql named(String text) {
        WordSearch words = WordSearch.of(text);
        return Sql.of(
                "(? OR p.gtin = ?)",
                words.each(word -> hasWord(word, words.words().size() == 1)),
                ScannedLabelText.ofProduct(text).gtin());
    }

    /** Beside other words, digits must begin a number: "tea 50" is not "Tea 250 g". */
    private static Sql hasWord(String word, boolean alone) {
        return Sql.of(
                "? OR ? AND p.gtin LIKE ?",
                Sql.of("(p.name LIKE ? OR p.sku LIKE ?)", Sql.containing(word), Sql.containing(word))
                        .andIf(
                                !alone && word.matches("[0-9]+"),
                                "CONCAT(' ', p.name, ' ', p.sku) REGEXP ?",
                                "[^0-9]" + word),
                alone || word.length() >= GTIN_WORD_DIGITS_MIN,
                Sql.containing(Sql.ascii(word)));
    }
}
