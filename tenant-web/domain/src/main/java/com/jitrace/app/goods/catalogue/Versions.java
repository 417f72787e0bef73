package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.document.Commitments;
import com.jitrace.app.sync.document.DocumentRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Creates versions of a product's data, in the transaction of the decision. */
@Dependent
class Versions {
    /** A product with new data, and the statement for the chain. */
    record Change(Product product, Statement statement) {}

    private final Clock clock;
    private final Commitments commitments;
    private final DocumentRepository documentRepository;
    private final Outbox outbox;
    private final Keyring keyring;
    private final Databases databases;

    @Inject
    Versions(
            Clock clock,
            Commitments commitments,
            DocumentRepository documentRepository,
            Outbox outbox,
            Keyring keyring,
            Databases databases) {
        this.databases = databases;
        this.keyring = keyring;
        this.clock = clock;
        this.commitments = commitments;
        this.documentRepository = documentRepository;
        this.outbox = outbox;
    }

    static Optional<Product> product(Session session, Gtin gtin) {
        return session.createQuery("from Product p where p.gtin = :gtin", Product.class)
                .setParameter("gtin", gtin.value())
                .uniqueResultOptional();
    }

    /** The change that gives these data to the product with this GTIN; empty when the product has them already. */
    Optional<Change> next(Session session, Gtin gtin, ProductData sheet) {
        Optional<Product> known = product(session, gtin);
        if (known.isPresent()
                && !known.get().isWithdrawn()
                && known.get().sheetHash().equals(sheet.hash())) {
            return Optional.empty();
        }
        Product product = known.orElseGet(() -> {
            String id = keyring.derived(session, databases.workingFor()).productId(gtin.value());
            Product added = new Product(id, gtin.value(), clock.millis());
            session.persist(added);
            return added;
        });
        product.describe(sheet, clock.millis());
        documentRepository.storeDocument(session, sheet.json());
        return Optional.of(new Change(product, statement(session, product, gtin, known.isEmpty())));
    }

    private Statement statement(Session session, Product product, Gtin gtin, boolean isNew) {
        if (!isNew) {
            return new com.jitrace.chain.entry.Product(
                    product.id(), Optional.empty(), Optional.empty(), product.sheetHash());
        }
        String commitment = commitments.createCommitment(session, CanonicalJson.EMPTY.with("gtin", gtin.value()));

        return new com.jitrace.chain.entry.Product(
                product.id(), Optional.empty(), Optional.of(commitment), product.sheetHash());
    }

    /** Sends the changes to the chain as one row of the outbox, whose id it returns, and stores their versions. */
    long send(Session session, SignedIn who, String party, List<Change> changes) {
        List<Statement> statements = changes.stream().map(Change::statement).toList();
        long outboxRow = outbox.add(session, who.organisation(), party, "product", who, statements);
        for (Change change : changes) {
            String product = change.product().id();
            int version = of(session, product).size() + 1;
            session.persist(new ProductVersion(
                    new ProductVersion.Id(product, version),
                    change.product().sheetHash(),
                    outboxRow,
                    who.displayName(),
                    clock.millis()));
        }
        return outboxRow;
    }

    /** The versions of a product, newest first. */
    static List<ProductVersion> of(Session session, String product) {
        return session.createQuery(
                        "from ProductVersion v where v.id.productId = :product order by v.id.version desc",
                        ProductVersion.class)
                .setParameter("product", product)
                .list();
    }
}
