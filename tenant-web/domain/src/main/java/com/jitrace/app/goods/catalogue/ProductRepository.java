package com.jitrace.app.goods.catalogue;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.KeyType;
import org.hibernate.Session;

/** Reads and writes the table {@code product} in the open database. */
@Dependent
public class ProductRepository {
    record Wanted(ProductId id, String gtin, String name, String pictureAddresses) {}

    private final Session session;

    @Inject
    ProductRepository(Session session) {
        this.session = session;
    }

    public Optional<Product> find(ProductId id) {
        return Optional.ofNullable(session.find(Product.class, Sql.ascii(id)));
    }

    /** The names of the products with these ids, sorted. */
    public List<String> names(Collection<ProductId> ids) {
        return Sql.of("SELECT name FROM product WHERE id IN (?) ORDER BY name", ids)
                .texts(session);
    }

    /** Uses the natural id, because before each query Hibernate checks all products of the session for changes, which makes a large import slow. */
    public Optional<Product> findByGtin(Gtin gtin) {
        return Optional.ofNullable(session.find(Product.class, gtin.value(), KeyType.NATURAL));
    }

    public List<String> gtins() {
        return Sql.of("SELECT gtin FROM product").texts(session);
    }

    List<Product> listed(int offset, int rowsMax) {
        return session.createQuery("from Product p where p.withdrawn = false order by p.name, p.id", Product.class)
                .setFirstResult(offset)
                .setMaxResults(rowsMax)
                .list();
    }

    int setRecordsUnsealing(ProductId productId, boolean records) {
        return Sql.of("UPDATE product SET records_unsealing = ? WHERE id = ?", records, productId)
                .update(session);
    }

    Optional<Price> price(ProductId productId) {
        return Sql.of(
                        "SELECT price_hundredths, currency FROM product WHERE id = ? AND price_hundredths IS NOT NULL",
                        productId)
                .first(
                        session,
                        row -> new Price(
                                Price.ofHundredths(row.getLong("price_hundredths")),
                                Currency.getInstance(row.getString("currency"))));
    }

    /** The one currency of the prices of all products but this one. */
    public Optional<Currency> currency(ProductId exceptProductId) {
        return Sql.of(
                        "SELECT currency FROM product WHERE price_hundredths IS NOT NULL AND id <> ? LIMIT 1",
                        exceptProductId)
                .first(session, row -> Currency.getInstance(row.getString("currency")));
    }

    void setPrice(ProductId productId, Optional<Price> price) {
        Sql.of(
                        "UPDATE product SET price_hundredths = NULLIF(?, 0), currency = ? WHERE id = ?",
                        price.map(Price::hundredths).orElse(0L),
                        price.map(known -> known.currency().getCurrencyCode()).orElse(""),
                        productId)
                .execute(session);
    }

    List<Product> withSku(String sku) {
        return session.createQuery("from Product p where p.sku = :sku and p.withdrawn = false", Product.class)
                .setParameter("sku", sku)
                .setMaxResults(2)
                .list();
    }

    void flush() {
        session.flush();
    }

    void setPictureAddresses(Gtin gtin, List<String> pictureAddresses) {
        Sql.of(
                        "UPDATE product SET picture_addresses = ? WHERE gtin = ?",
                        String.join("\n", pictureAddresses),
                        gtin.value())
                .execute(session);
    }

    List<Wanted> wantingPictures(List<String> gtins) {
        return Sql.of(
                        "SELECT id, gtin, name, picture_addresses FROM product WHERE gtin IN (?) AND picture_addresses IS NOT NULL ORDER BY name, id",
                        gtins)
                .list(session, Wanted.class);
    }

    Optional<Product> lock(ProductId id) {
        return RowLocks.lock(session, Product.class, Sql.ascii(id));
    }

    void clearPictureAddresses(ProductId id) {
        Sql.of("UPDATE product SET picture_addresses = NULL WHERE id = ?", id).execute(session);
    }

    List<Product> withGtins(List<String> gtins) {
        return session.createQuery("from Product p where p.gtin in :gtins", Product.class)
                .setParameter("gtins", gtins)
                .list();
    }

    boolean anyUsesFieldsOf(PackDescription pack) {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM product WHERE sheet LIKE ? AND JSON_KEYS(sheet, '$.attributes') LIKE ?)",
                                Sql.containing('"' + pack.qualified("")),
                                Sql.containing('"' + pack.qualified("")))
                        .number(session)
                == 1;
    }

    void insert(Product product) {
        session.persist(product);
    }

    public List<ProductId> idsByGtinOrId(String named) {
        return Sql.of("SELECT id FROM product WHERE gtin = ? OR id = ?", named, named)
                .ids(session, ProductId::new);
    }

    public List<String> nameOf(ProductId product) {
        return Sql.of("SELECT name FROM product WHERE id = ?", product).texts(session);
    }

    @Produces
    static FeatureUsageProbe useOfProduct() {
        return new FeatureUsageProbe(OptionalBrandFeature.PRODUCTS, "SELECT 1 FROM product");
    }

    /** Also of withdrawn products. */
    public Map<String, String> namesById() {
        return Sql.of("SELECT id, name FROM product")
                .list(session, row -> Map.entry(row.getString("id"), row.getString("name")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Whether the pages of its items list the parts inside. */
    public void setShowsParts(ProductId id, boolean shown) {
        Sql.of("UPDATE product SET shows_parts = ? WHERE id = ?", shown, id).execute(session);
    }

    /** The products that have a value of one of the brand's own fields. */
    List<ProductId> idsWithOwnValues() {
        return Sql.of("SELECT id FROM product WHERE sheet LIKE ? ORDER BY id", "%\"" + BrandOwnRulePack.PACK + ".%")
                .ids(session, ProductId::new);
    }
}
