package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Creates versions of a product's data, in the transaction of the decision. */
@Dependent
class ProductVersionWriter {
    /** A product with new data, and the statement for the chain. */
    record Change(Product product, Statement statement) {}

    private final Clock clock;
    private final CommitmentFactory commitmentFactory;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final Outbox outbox;
    private final Keyring keyring;
    private final Databases databases;
    private final ProductRepository productRepository;
    private final ProductVersionRepository productVersionRepository;

    @Inject
    ProductVersionWriter(
            Clock clock,
            CommitmentFactory commitmentFactory,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            Outbox outbox,
            Keyring keyring,
            Databases databases,
            ProductRepository productRepository,
            ProductVersionRepository productVersionRepository) {
        this.databases = databases;
        this.keyring = keyring;
        this.clock = clock;
        this.commitmentFactory = commitmentFactory;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.outbox = outbox;
        this.productRepository = productRepository;
        this.productVersionRepository = productVersionRepository;
    }

    /** The change that gives these data to the product with this GTIN; empty when the product has them already. */
    Optional<Change> next(Gtin gtin, ProductData sheet) {
        Optional<Product> known = productRepository.findByGtin(gtin);
        if (known.isPresent()
                && !known.get().isWithdrawn()
                && known.get().sheetHash().equals(sheet.hash())) {
            return Optional.empty();
        }
        Product product = known.orElseGet(() -> {
            String id = keyring.derived(databases.workingFor()).productId(gtin.value());
            Product added = new Product(id, gtin.value(), clock.millis());
            productRepository.insert(added);
            return added;
        });
        product.describe(sheet, clock.millis());
        chainReferencedDocumentRepository.storeDocument(sheet.json());
        return Optional.of(new Change(product, statement(product, gtin, known.isEmpty())));
    }

    private Statement statement(Product product, Gtin gtin, boolean isNew) {
        if (!isNew) {
            return new com.jitrace.chain.entry.ProductStatement(
                    product.id(), Optional.empty(), Optional.empty(), product.sheetHash());
        }
        String commitment = commitmentFactory.createCommitment(CanonicalJson.EMPTY.with("gtin", gtin.value()));

        return new com.jitrace.chain.entry.ProductStatement(
                product.id(), Optional.empty(), Optional.of(commitment), product.sheetHash());
    }

    /** Sends the changes to the chain as one row of the outbox, whose id it returns, and stores their versions. */
    long send(SignedInUser who, String party, List<Change> changes) {
        List<Statement> statements = changes.stream().map(Change::statement).toList();
        long outboxRow = outbox.add(who.organisation(), party, "product", who, statements);
        for (Change change : changes) {
            String product = change.product().id();
            int version = productVersionRepository.versionsOf(product).size() + 1;
            productVersionRepository.insert(new ProductVersion(
                    new ProductVersion.Id(product, version),
                    change.product().sheetHash(),
                    outboxRow,
                    who.displayName(),
                    clock.millis()));
        }
        return outboxRow;
    }
}
