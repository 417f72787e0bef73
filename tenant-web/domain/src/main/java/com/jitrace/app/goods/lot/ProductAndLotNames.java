package com.jitrace.app.goods.lot;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.notification.GoodsNames;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.ChainRecordStatusQueries;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Names the product and the lots of a batch's items, or the product of a lot. */
@ApplicationScoped
class ProductAndLotNames implements GoodsNames {
    private static final int LOTS_MAX = 3;
    /** A list of tasks names the goods of each of its rows. */
    private static final QueryCache.Query<Optional<String>> PRODUCT_OF_BATCH =
            new QueryCache.Query<>(ChainRecordStatusQueries.BATCHES_TABLE, "product");

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final ProductRepository productRepository;
    private final LotRepository lotRepository;
    private final QueryCache cache;

    @Inject
    ProductAndLotNames(
            Databases databases,
            ReadModelQueries readModelQueries,
            ProductRepository productRepository,
            LotRepository lotRepository,
            QueryCache cache) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.productRepository = productRepository;
        this.lotRepository = lotRepository;
        this.cache = cache;
    }

    @Override
    public String of(OrganisationId brand, String subject) {
        return databases.readOnly(
                brand, () -> ofLot(subject).or(() -> ofBatch(subject)).orElse(""));
    }

    @Override
    public String ofBatch(OrganisationId brand, String subject) {
        return databases.readOnly(brand, () -> ofBatch(subject).orElse(""));
    }

    private Optional<String> ofLot(String number) {
        return Optional.of(lotRepository.labelled(number))
                .filter(lots -> lots.size() == 1)
                .flatMap(lots -> product(lots.getFirst().productId()));
    }

    private Optional<String> ofBatch(String subject) {
        if (!subject.matches("[0-9A-Z]{5}([ /][0-9,–]+)?")) {
            return Optional.empty();
        }
        BatchRef ref = new BatchRef(subject.substring(0, 5));
        return cache.get(
                        PRODUCT_OF_BATCH,
                        List.of(ref),
                        () -> readModelQueries.batch(ref).flatMap(batch -> product(batch.productId())))
                .map(name ->
                        name + ItemNumberRange.read(subject).map(this::lots).orElse(""));
    }

    private Optional<String> product(ProductId id) {
        return productRepository.find(id).map(Product::name);
    }

    private String lots(ItemNumberRange items) {
        Set<String> ids = ItemStateRun.within(
                        readModelQueries.runs(items.ref(), items.first(), items.last()), items.first(), items.last())
                .stream()
                .map(run -> run.state().lot())
                .collect(Collectors.toSet());
        // naming the lots of only some items would mislead
        return ids.isEmpty() || ids.contains("") || ids.size() > LOTS_MAX
                ? ""
                : " ("
                        + String.join(
                                ", ", new TreeSet<>(lotRepository.labels(ids).values())) + ")";
    }
}
