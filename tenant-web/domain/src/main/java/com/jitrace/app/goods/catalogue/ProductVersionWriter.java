package com.jitrace.app.goods.catalogue;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates versions of a product's data, in the transaction of the decision. */
@Dependent
class ProductVersionWriter {
    private static final String PRODUCT_FACT = "product.";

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
    private final RuleSetRepository ruleSetRepository;

    @Inject
    ProductVersionWriter(
            Clock clock,
            CommitmentFactory commitmentFactory,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            Outbox outbox,
            Keyring keyring,
            Databases databases,
            ProductRepository productRepository,
            ProductVersionRepository productVersionRepository,
            RuleSetRepository ruleSetRepository) {
        this.ruleSetRepository = ruleSetRepository;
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
    Optional<Change> next(Gtin gtin, ProductData data) {
        ProductData sheet = withPrivateValues(data);
        Optional<Product> known = productRepository.findByGtin(gtin);
        if (known.isPresent()
                && !known.get().isWithdrawn()
                && known.get().sheet().equals(sheet)) {
            return Optional.empty();
        }
        Product product = known.orElseGet(() -> {
            ProductId id = keyring.derived(databases.workingFor()).productId(gtin.value());
            Product added = new Product(id, gtin.value(), clock.millis());
            productRepository.insert(added);
            return added;
        });
        describe(product, sheet);
        return Optional.of(new Change(product, statement(product, gtin, known.isEmpty())));
    }

    /** The change after which a product's public sheet has the own values that the brand shows now, and no others; empty if it has them. */
    Optional<Change> withShownValues(Product product) {
        ProductData sheet = withPrivateValues(product.sheet());
        if (sheet.equals(product.sheet())) {
            return Optional.empty();
        }
        boolean withdrawn = product.isWithdrawn();
        describe(product, sheet);
        if (withdrawn) {
            product.withdraw();
        }
        return Optional.of(
                new Change(product, statement(product, Gtin.read(product.gtin()).orElseThrow(), false)));
    }

    private ProductData withPrivateValues(ProductData data) {
        ProductData hidingAll = data.showingOwn(Set.of());
        if (hidingAll.privateValues().isEmpty()) {
            return hidingAll;
        }
        return data.showingOwn(ruleSetRepository.inForce().stream()
                .flatMap(stored -> stored.file().page().stream())
                .filter(fact -> fact.startsWith(PRODUCT_FACT))
                .map(fact -> BrandOwnRulePack.PACK + "." + fact.substring(PRODUCT_FACT.length()))
                .collect(Collectors.toSet()));
    }

    private void describe(Product product, ProductData sheet) {
        product.describe(sheet, keyring.derived(databases.workingFor()), clock.millis());
        chainReferencedDocumentRepository.storeDocument(product.publicSheet());
        if (!sheet.privateValues().isEmpty()) {
            chainReferencedDocumentRepository.storeDocument(sheet.json());
        }
    }

    private Statement statement(Product product, Gtin gtin, boolean isNew) {
        if (!isNew) {
            return new com.jitrace.chain.entry.ProductStatement(
                    product.id().value(), Optional.empty(), Optional.empty(), product.sheetHash());
        }
        String commitment = commitmentFactory.createCommitment(CanonicalJson.EMPTY.with("gtin", gtin.value()));

        return new com.jitrace.chain.entry.ProductStatement(
                product.id().value(), Optional.empty(), Optional.of(commitment), product.sheetHash());
    }

    /** Sends the changes to the chain as one row of the outbox, whose id it returns, and stores their versions. */
    long send(SignedInUser who, PartyId party, List<Change> changes) {
        List<Statement> statements = changes.stream().map(Change::statement).toList();
        long outboxRow = outbox.add(who.organisation(), party, "product", who, statements);
        storeVersions(changes, outboxRow, who.displayName());
        return outboxRow;
    }

    /** The same for changes that follow from an earlier decision. */
    void sendWithoutAuthor(OrganisationId brand, PartyId party, List<Change> changes) {
        if (!changes.isEmpty()) {
            storeVersions(
                    changes,
                    outbox.addAgain(
                            brand,
                            party,
                            changes.stream().map(Change::statement).toList()),
                    "JiTrace");
        }
    }

    private void storeVersions(List<Change> changes, long outboxRow, String author) {
        Map<String, Integer> newest = new HashMap<>(productVersionRepository.newestNumbers(
                changes.stream().map(change -> change.product().id()).toList()));
        for (Change change : changes) {
            ProductId product = change.product().id();
            int version = newest.merge(product.value(), 1, Integer::sum);
            productVersionRepository.insert(new ProductVersion(
                    new ProductVersion.Id(product.value(), version),
                    change.product(),
                    outboxRow,
                    author,
                    clock.millis()));
        }
    }
}
