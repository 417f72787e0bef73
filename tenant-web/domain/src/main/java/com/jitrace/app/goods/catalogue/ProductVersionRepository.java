package com.jitrace.app.goods.catalogue;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.persistence.Tuple;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads and writes the table {@code product_version} in the open database. */
@Dependent
public class ProductVersionRepository {
    private static final int LATER_VERSIONS_MAX = 50;

    private final Session session;

    @Inject
    ProductVersionRepository(Session session) {
        this.session = session;
    }

    /** The newest version with each set of attributes that the product has had, newest first, with the time at which it first had that set. */
    public List<ProductDataVersion> withDistinctAttributes(ProductId product) {
        return read(product, Sql.of("""
                SELECT MAX(p.version) AS version, MIN(p.written_at) AS written_at FROM product_version p JOIN document s ON s.hash = COALESCE(p.data_hash, p.sheet_hash)
                WHERE p.product_id = ? GROUP BY SHA2(JSON_EXTRACT(s.content, '$.attributes'), 256)""", product));
    }

    public Optional<ProductDataVersion> sheetNumbered(ProductId product, int version) {
        return newest(product, Sql.of("version = ?", version));
    }

    public Optional<ProductDataVersion> sheetAt(ProductId product, long time) {
        return newest(product, Sql.of("written_at <= ?", time));
    }

    /** Its attributes. One that it lacks has the value with which it was added, because a still later one may describe the next vintage. */
    Map<String, String> firstValues(ProductDataVersion pastSheet, ProductId product, Set<String> wanted) {
        Map<String, String> values = new HashMap<>();
        if (!pastSheet.sheet().attributes().keySet().containsAll(wanted)) {
            Sql later = Sql.of(
                    "SELECT version, written_at FROM product_version WHERE product_id = ? AND version > ? ORDER BY version LIMIT ?",
                    product,
                    pastSheet.version(),
                    LATER_VERSIONS_MAX);
            read(product, later)
                    .forEach(laterSheet -> values.putAll(laterSheet.sheet().attributes()));
            values.keySet().retainAll(wanted);
        }
        values.putAll(pastSheet.sheet().attributes());
        return values;
    }

    /** The versions of a product, newest first. */
    List<ProductVersion> versionsOf(ProductId product) {
        return session.createQuery(
                        "from ProductVersion v where v.id.productId = :product order by v.id.version desc",
                        ProductVersion.class)
                .setParameter("product", Sql.ascii(product))
                .list();
    }

    /** The number of the newest version, by the id of each of these products that has one. */
    Map<String, Integer> newestNumbers(List<ProductId> products) {
        return session
                .createQuery(
                        "select v.id.productId, max(v.id.version) from ProductVersion v where v.id.productId in (:products) group by v.id.productId",
                        Tuple.class)
                .setParameterList("products", products.stream().map(Sql::ascii).toList())
                .list()
                .stream()
                .collect(Collectors.toMap(row -> row.get(0, String.class), row -> row.get(1, Integer.class)));
    }

    void insert(ProductVersion productVersion) {
        session.persist(productVersion);
    }

    private Optional<ProductDataVersion> newest(ProductId product, Sql condition) {
        return read(
                        product,
                        Sql.of(
                                "SELECT version, written_at FROM product_version WHERE product_id = ? AND ? ORDER BY version DESC LIMIT 1",
                                product,
                                condition))
                .stream()
                .findFirst();
    }

    private List<ProductDataVersion> read(ProductId product, Sql chosen) {
        return Sql.of("""
                SELECT c.version, c.written_at, d.content FROM (?) c JOIN product_version v ON v.product_id = ? AND v.version = c.version
                JOIN document d ON d.hash = COALESCE(v.data_hash, v.sheet_hash) ORDER BY c.version DESC""", chosen, product)
                .list(
                        session,
                        row -> new ProductDataVersion(
                                row.getInt("version"),
                                row.getLong("written_at"),
                                ProductData.parse(CanonicalJson.parse(
                                        row.getString("content").getBytes(StandardCharsets.UTF_8)))));
    }
}
