package com.jitrace.app.consumer.verification;

import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.CertifiedProduct;
import com.jitrace.app.sync.readmodel.ChainRecordStatusQueries;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and caches what the verdicts on many items have in common. */
@Dependent
class SharedVerdictFactsReader {
    private static final QueryCache.Query<BatchFacts> BATCH = new QueryCache.Query<>(
            facts -> facts.sheet().map(ProductData::memoryBytes).orElse(0),
            "product",
            ChainRecordStatusQueries.PRODUCTS_TABLE,
            ChainRecordStatusQueries.BATCHES_TABLE);
    private static final QueryCache.Query<CodeBatchDataPresenceFlags> FLAGS = new QueryCache.Query<>(Stream.of(
                    List.of(
                            "delivery_report",
                            "site",
                            BrandPresentationService.SETTINGS_TABLE,
                            DeliveryStateQueries.CONFIRMATIONS),
                    GoodsMarkRepository.TABLES,
                    SupplyLinkRepository.TABLES,
                    AlertRepository.TABLES)
            .flatMap(List::stream)
            .toArray(String[]::new));
    private static final QueryCache.Query<Boolean> SHIPS = new QueryCache.Query<>(GoodsSumQueries.HOLDINGS_TABLE);

    /** A brand that has recorded no shipment for so long does not record them. */
    private static final int SHIPMENT_DAYS = 365;

    private static final QueryCache.Query<LotFacts> LOT = new QueryCache.Query<>(
            "production_lot", ChainRecordStatusQueries.LOTS_TABLE, "opening" + QueryCache.OLD_ROWS);
    private static final QueryCache.Query<Optional<ProductData>> EARLIER_SHEET =
            new QueryCache.Query<>(sheet -> sheet.map(ProductData::memoryBytes).orElse(0), "product");

    /**
     * @param certifiedSheet the text of the sheet, if its hash is the one on the chain
     * @param issueLeaf log index of the entry that issued the batch
     */
    record BatchFacts(
            Optional<Product> product,
            Optional<ProductData> sheet,
            Optional<String> certifiedSheet,
            Optional<Long> issueLeaf) {}

    record LotFacts(String label, LotDates days) {}

    private final ProductCatalogue productCatalogue;
    private final ReadModelQueries readModelQueries;
    private final CommitmentFactory commitmentFactory;
    private final QueryCache cache;
    private final VerdictFactQueries verdictFactQueries;
    private final ProductRepository productRepository;
    private final LotRepository lotRepository;
    private final GoodsSumQueries goodsSumQueries;
    private final BatchLotAndProductQueries batchLotAndProductQueries;

    @Inject
    SharedVerdictFactsReader(
            ProductCatalogue productCatalogue,
            ReadModelQueries readModelQueries,
            CommitmentFactory commitmentFactory,
            QueryCache cache,
            VerdictFactQueries verdictFactQueries,
            ProductRepository productRepository,
            LotRepository lotRepository,
            GoodsSumQueries goodsSumQueries,
            BatchLotAndProductQueries batchLotAndProductQueries) {
        this.productCatalogue = productCatalogue;
        this.readModelQueries = readModelQueries;
        this.commitmentFactory = commitmentFactory;
        this.cache = cache;
        this.verdictFactQueries = verdictFactQueries;
        this.productRepository = productRepository;
        this.lotRepository = lotRepository;
        this.goodsSumQueries = goodsSumQueries;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
    }

    BatchFacts of(IssuedItem item, ReadModelCursor cursor) {
        return cache.get(BATCH, List.of(item.ref(), cursor.rightsHeight()), () -> {
            Optional<Product> product = productRepository.find(item.productId());
            Optional<String> certified =
                    readModelQueries.product(item.productId()).map(CertifiedProduct::sheetHash);
            return new BatchFacts(
                    product,
                    product.map(Product::sheet),
                    product.filter(known -> certified.equals(Optional.of(known.sheetHash())))
                            .map(Product::sheetText),
                    readModelQueries.batch(item.ref()).map(CertifiedBatch::leafIndex));
        });
    }

    CodeBatchDataPresenceFlags flags(IssuedItem item) {
        return cache.get(FLAGS, List.of(item.ref()), () -> verdictFactQueries.batchFlags(item.ref(), item.productId()));
    }

    /** Whether the brand has recorded a shipment to a partner in the last year. */
    boolean recordsShipments(PartyId brandParty, long now) {
        long since =
                Duration.ofDays(Duration.ofMillis(now).toDays() - SHIPMENT_DAYS).toMillis();
        return cache.get(SHIPS, List.of(brandParty, since), () -> goodsSumQueries.hasShippedSince(brandParty, since));
    }

    /** @param id "" for an item without a lot */
    LotFacts lot(String id) {
        if (id.isEmpty()) {
            return new LotFacts("", LotDates.NONE);
        }
        return cache.get(
                LOT,
                List.of(id),
                () -> new LotFacts(
                        batchLotAndProductQueries
                                .findLot(id)
                                .map(lot -> commitmentFactory.openedText(lot.commitment(), "lot"))
                                .orElse(""),
                        lotRepository
                                .findProductionLot(id)
                                .map(ProductionLot::days)
                                .orElse(LotDates.NONE)));
    }

    Optional<ProductData> asDescribedAt(Product product, long time) {
        return cache.get(
                EARLIER_SHEET,
                List.of(product.id(), product.sheetHash(), time),
                () -> productCatalogue.asDescribedAt(product, time));
    }
}
