package com.jitrace.app.goods.context;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.spi.packfile.Fact;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads and caches what the contexts of many items have in common. */
@ApplicationScoped
class PackContextCache {
    private static final QueryCache.Query<Optional<Described>> PRODUCT = new QueryCache.Query<>(
            found -> found.map(one -> one.sheet().memoryBytes()).orElse(0), "product", "code_batch");
    private static final QueryCache.Query<Optional<ProductionLot>> LOT = new QueryCache.Query<>("production_lot");

    record Described(Product product, ProductData sheet) {}

    private final ProductCatalogue productCatalogue;
    private final LotRepository lotRepository;
    private final ReadModelQueries readModelQueries;
    private final QueryCache cache;
    private final AttachedFileFacts fileFacts;
    private final ProductRepository productRepository;
    private final BatchProductQueries batchProductQueries;

    @Inject
    PackContextCache(
            ProductCatalogue productCatalogue,
            LotRepository lotRepository,
            ReadModelQueries readModelQueries,
            QueryCache cache,
            AttachedFileFacts fileFacts,
            ProductRepository productRepository,
            BatchProductQueries batchProductQueries) {
        this.fileFacts = fileFacts;
        this.productCatalogue = productCatalogue;
        this.lotRepository = lotRepository;
        this.readModelQueries = readModelQueries;
        this.cache = cache;
        this.productRepository = productRepository;
        this.batchProductQueries = batchProductQueries;
    }

    /** Empty for a batch of another brand. */
    Optional<Described> product(BatchRef ref) {
        return cache.get(
                PRODUCT,
                List.of(ref),
                () -> batchProductQueries
                        .productOf(ref)
                        .flatMap(productRepository::find)
                        .map(product -> new Described(product, product.sheet())));
    }

    ProductData asReleased(Described described, List<ItemJourneyStep> journey) {
        return journey.stream()
                .filter(event -> event.act().equals("release") || event.act().equals("commission"))
                .findFirst()
                .flatMap(release -> productCatalogue.asDescribedAt(described.product(), release.blockTime()))
                .orElse(described.sheet());
    }

    Optional<ProductionLot> lot(String id) {
        return id.isEmpty() ? Optional.empty() : cache.get(LOT, List.of(id), () -> lotRepository.findProductionLot(id));
    }

    Optional<ProductionLot> lot(ProductId productId, String label) {
        return cache.get(LOT, List.of(productId, label), () -> lotRepository.find(productId, label));
    }

    Set<String> markets(PartyId party, long at) {
        return readModelQueries.authorisationsOf(party).stream()
                .filter(authorisation -> authorisation.lasts(at))
                .flatMap(authorisation -> authorisation.regions().stream())
                .filter(region -> !region.equals("*"))
                .map(region -> region.substring(0, 2))
                .collect(Collectors.toSet());
    }

    AttachedFileFacts.OfItems files(BrandOwnRulePack rules, BatchRef ref, IndexSpan items) {
        return rules.uses(Fact.Scope.FILE) ? fileFacts.of(rules.file(), ref, items) : AttachedFileFacts.NONE;
    }

    List<CertifiedRecall> recalls() {
        return cache.get(
                ReadModelQueries.RECALLS_IN_FORCE, List.of(), () -> List.copyOf(readModelQueries.recallsInForce()));
    }
}
