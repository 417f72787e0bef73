package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.DocumentRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/**
 * Makes a restored catalogue agree with a newer chain, which has only the hashes of later product data. The backup's data are recorded again, so
 * that proofs hold. A product that is younger than the backup is named after its GTIN until the brand describes it again.
 */
@ApplicationScoped
public class RecoveringProducts {
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final Keyring keyring;
    private final DocumentRepository documentRepository;
    private final Outbox outbox;
    private final Clock clock;

    @Inject
    RecoveringProducts(
            Databases databases, ReadModelQueries readModelQueries, Keyring keyring, DocumentRepository documentRepository, Outbox outbox, Clock clock) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.keyring = keyring;
        this.documentRepository = documentRepository;
        this.outbox = outbox;
        this.clock = clock;
    }

    /** Repeatable. Call it when the read model has the newer blocks. */
    public void recover(OrganisationId brand, String party, String id) {
        databases.of(brand, session -> {
            Optional.ofNullable(session.find(Product.class, id))
                    .or(() -> keyring.derived(session, brand).gtinOf(id).map(gtin -> withoutData(session, id, gtin)))
                    .filter(product -> !product.sheetHash()
                            .equals(readModelQueries.product(session, id).orElseThrow().sheetHash()))
                    .ifPresent(product -> recordAgain(session, brand, party, product));
            return true;
        });
    }

    /** Empty if the product is lost. */
    public Optional<String> gtinOf(OrganisationId brand, String id) {
        return databases.read(
                brand,
                session -> Optional.ofNullable(session.find(Product.class, id)).map(Product::gtin));
    }

    private Product withoutData(Session session, String id, String gtin) {
        Product product = new Product(id, gtin, clock.millis());
        product.describe(ProductData.of("GTIN " + gtin, "", Map.of()), clock.millis());
        session.persist(product);
        documentRepository.storeDocument(session, product.sheet().json());
        return product;
    }

    private void recordAgain(Session session, OrganisationId brand, String party, Product product) {
        long submission = outbox.addAgain(
                session,
                brand,
                party,
                new com.jitrace.chain.entry.Product(
                        product.id(), Optional.empty(), Optional.empty(), product.sheetHash()));
        int version = Versions.of(session, product.id()).size() + 1;
        session.persist(new ProductVersion(
                new ProductVersion.Id(product.id(), version),
                product.sheetHash(),
                submission,
                "JiTrace",
                clock.millis()));
    }
}
