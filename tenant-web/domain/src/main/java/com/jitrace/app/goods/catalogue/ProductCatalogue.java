package com.jitrace.app.goods.catalogue;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Reads a brand's products. */
@ApplicationScoped
public class ProductCatalogue {
    /** Most products in one answer. */
    public static final int ROWS_MAX = 2_000;

    private static final QueryCache.Query<List<String>> NAMES =
            new QueryCache.Query<>(names -> 200 * names.size(), "product");
    private static final QueryCache.Query<Optional<String>> FIRST_PICTURE = new QueryCache.Query<>("product");

    private final Databases databases;
    private final ProductRepository productRepository;
    private final ProductVersionRepository productVersionRepository;

    @Inject
    ProductCatalogue(
            Databases databases,
            ProductRepository productRepository,
            ProductVersionRepository productVersionRepository) {
        this.databases = databases;
        this.productRepository = productRepository;
        this.productVersionRepository = productVersionRepository;
    }

    /** The brand's first products by name. */
    public List<Product> all(OrganisationId brand) {
        return from(brand, 0);
    }

    /** The products that are not withdrawn, after the first {@code offset}. */
    public List<Product> from(OrganisationId brand, int offset) {
        return databases.inTransaction(brand, () -> productRepository.listed(offset, ROWS_MAX));
    }

    /** The product with this GTIN, in any of its spellings. */
    public Optional<Product> withGtin(OrganisationId brand, String gtin) {
        return Gtin.read(gtin)
                .flatMap(read -> databases.inTransaction(brand, () -> productRepository.findByGtin(read)));
    }

    /** See {@link Product#recordsUnsealing}. It is no part of the product's data, so it makes no new version. */
    public void setRecordsUnsealing(OrganisationId brand, ProductId productId, boolean records) {
        databases.inTransaction(brand, () -> productRepository.setRecordsUnsealing(productId, records));
    }

    /** Why the product with this GTIN should not get this SKU. */
    public Optional<FieldFault> skuFault(OrganisationId brand, String gtin, String sku) {
        if (sku.length() > Product.SKU_CHARACTERS_MAX) {
            return Optional.of(FieldFault.of("sku", "product.sku-length", Product.SKU_CHARACTERS_MAX));
        }
        return withSku(brand, sku)
                .filter(other -> !Gtin.read(gtin).equals(Gtin.read(other.gtin())))
                .map(other -> FieldFault.of("sku", "product.sku-taken", other.name()));
    }

    /** The product with this SKU; empty also if several have it. */
    public Optional<Product> withSku(OrganisationId brand, String sku) {
        List<Product> found =
                sku.isBlank() ? List.of() : databases.inTransaction(brand, () -> productRepository.withSku(sku));
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    public Optional<Product> find(OrganisationId brand, ProductId id) {
        return databases.readOnly(brand, () -> productRepository.find(id));
    }

    /** The hash of a product's first picture, from the {@link QueryCache}. */
    public Optional<String> firstPicture(OrganisationId brand, ProductId id) {
        return databases.cached(
                brand,
                FIRST_PICTURE,
                List.of(id),
                () -> find(id).flatMap(
                                found -> found.sheet().pictures().stream().findFirst()));
    }

    /** In the open database. */
    public Optional<Product> find(ProductId id) {
        return productRepository.find(id);
    }

    /** The product as it was described at this time; empty unless its name, its description or an attribute has been replaced since. */
    public Optional<ProductData> asDescribedAt(Product product, long time) {
        if (product.describedAt() <= time) {
            return Optional.empty();
        }
        ProductData now = product.sheet();
        return productVersionRepository
                .sheetAt(product.id(), time)
                .map(past -> now.inTheWordsOf(
                        past.sheet(),
                        productVersionRepository.firstValues(
                                past, product.id(), now.attributes().keySet())))
                .filter(then -> !then.equals(now));
    }

    /** The same from the {@link QueryCache}. */
    public List<String> cachedNames(OrganisationId brand, List<ProductId> ids) {
        return databases.cached(brand, NAMES, ids, () -> productRepository.names(ids));
    }
}
