package com.jitrace.app.goods.catalogue;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/**
 * Makes a restored catalogue agree with a newer chain, which has only the hashes of later product data. The backup's data are recorded again, so
 * that proofs hold. A product that is younger than the backup is named after its GTIN until the brand describes it again.
 */
@ApplicationScoped
public class CatalogueRestorer {
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final Keyring keyring;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final Outbox outbox;
    private final Clock clock;
    private final ProductRepository productRepository;
    private final ProductVersionRepository productVersionRepository;

    @Inject
    CatalogueRestorer(
            Databases databases,
            ReadModelQueries readModelQueries,
            Keyring keyring,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            Outbox outbox,
            Clock clock,
            ProductRepository productRepository,
            ProductVersionRepository productVersionRepository) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.keyring = keyring;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.outbox = outbox;
        this.clock = clock;
        this.productRepository = productRepository;
        this.productVersionRepository = productVersionRepository;
    }

    /** Repeatable. Call it when the read model has the newer blocks. */
    public void recover(OrganisationId brand, PartyId party, ProductId id) {
        databases.inTransaction(brand, () -> {
            productRepository
                    .find(id)
                    .or(() -> keyring.derived(brand).gtinOf(id).map(gtin -> withoutData(brand, id, gtin)))
                    .filter(product -> !product.sheetHash()
                            .equals(readModelQueries.product(id).orElseThrow().sheetHash()))
                    .ifPresent(product -> recordAgain(brand, party, product));
            return true;
        });
    }

    /** Empty if the product is lost. */
    public Optional<String> gtinOf(OrganisationId brand, ProductId id) {
        return databases.readOnly(brand, () -> productRepository.find(id).map(Product::gtin));
    }

    private Product withoutData(OrganisationId brand, ProductId id, String gtin) {
        Product product = new Product(id, gtin, clock.millis());
        product.describe(ProductData.of("GTIN " + gtin, "", Map.of()), keyring.derived(brand), clock.millis());
        productRepository.insert(product);
        chainReferencedDocumentRepository.storeDocument(product.publicSheet());
        return product;
    }

    private void recordAgain(OrganisationId brand, PartyId party, Product product) {
        long submission = outbox.addAgain(
                brand,
                party,
                new com.jitrace.chain.entry.ProductStatement(
                        product.id().value(), Optional.empty(), Optional.empty(), product.sheetHash()));
        int version = productVersionRepository.versionsOf(product.id()).size() + 1;
        productVersionRepository.insert(new ProductVersion(
                new ProductVersion.Id(product.id().value(), version), product, submission, "JiTrace", clock.millis()));
    }
}
