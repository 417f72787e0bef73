package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Finds the organisation's own recalls, and what they cover, in the open database. */
@Dependent
public class RecallQueries {

    private final Session session;
    private final ProductRepository productRepository;
    private final BatchLotAndProductQueries batchLotAndProductQueries;
    private final UnitRepository unitRepository;
    private final ReadModelQueries readModelQueries;

    @Inject
    RecallQueries(
            Session session,
            ProductRepository productRepository,
            BatchLotAndProductQueries batchLotAndProductQueries,
            UnitRepository unitRepository,
            ReadModelQueries readModelQueries) {
        this.session = session;
        this.productRepository = productRepository;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
        this.unitRepository = unitRepository;
        this.readModelQueries = readModelQueries;
    }

    /** Oldest first. One with more ranges than an entry can name is divided. */
    List<BrandRecall> ownRecalls() {
        Map<Long, List<CertifiedRecall>> byId = new TreeMap<>();
        Map<Long, Integer> inForce = new HashMap<>();
        Map<List<Object>, Long> continued = new HashMap<>();
        for (CertifiedRecall flag : session.createQuery(
                        "from CertifiedRecall r order by r.id.leafIndex, r.id.part", CertifiedRecall.class)
                .list()) {
            long id = Optional.ofNullable(
                            continued.get(List.<Object>of(flag.leafIndex(), flag.blockTime(), flag.doc())))
                    .filter(first -> inForce.getOrDefault(first, 0) < ChainLimits.ENTRY_RANGES_MAX)
                    .orElse(flag.leafIndex());
            byId.computeIfAbsent(id, first -> new ArrayList<>()).add(flag);
            if (flag.lifted()) {
                continued.put(List.of(flag.liftedLeaf(), flag.blockTime(), flag.doc()), id);
            } else {
                inForce.merge(id, 1, Integer::sum);
            }
        }
        return byId.entrySet().stream()
                .filter(one -> batchLotAndProductQueries.isOwn(one.getValue().getFirst()))
                .map(one -> new BrandRecall(one.getKey(), one.getValue()))
                .toList();
    }

    /** Returns what the wanted recalls in force cover. */
    public List<RecallCoverage> coverages(Predicate<CertifiedRecall> wanted) {
        return coveragesOf(readModelQueries.recallsInForce().stream().filter(wanted));
    }

    /** Returns what the recalls covered that were lifted, wholly or in part, in the block with this time. */
    public List<RecallCoverage> liftedCoverages(long blockTime) {
        return coveragesOf(session
                .createQuery("from CertifiedRecall r where r.liftedAt = :time", CertifiedRecall.class)
                .setParameter("time", blockTime)
                .list()
                .stream());
    }

    private List<RecallCoverage> coveragesOf(Stream<CertifiedRecall> recalls) {
        return recalls.collect(Collectors.groupingBy(CertifiedRecall::leafIndex)).values().stream()
                .map(this::coverageOf)
                .toList();
    }

    /** Empty unless the recall with this id is in force. */
    public Optional<RecallCoverage> coverageOf(long id) {
        return ownRecalls().stream()
                .filter(recall -> recall.id() == id)
                .map(BrandRecall::inForce)
                .filter(flags -> !flags.isEmpty())
                .findFirst()
                .map(this::coverageOf);
    }

    List<String> names(List<RecallScope> scopes) {
        return productRepository.names(
                scopes.stream().flatMap(scope -> ids(scope)).distinct().toList());
    }

    Optional<CertifiedLot> findLot(String id) {
        return batchLotAndProductQueries.findLot(id);
    }

    RecallCoverage coverageOf(List<CertifiedRecall> flags) {
        return new RecallCoverage(
                flags.getFirst().blockTime(),
                flags.getFirst().doc(),
                new RecallAffectedItemFinder(this, unitRepository, readModelQueries)
                        .indices(RecalledGoodsNames.scope(flags)));
    }

    private Stream<ProductId> ids(RecallScope scope) {
        return switch (scope) {
            case RecallScope.OfProduct product -> Stream.of(new ProductId(product.product()));
            case RecallScope.OfLot lot -> findLot(lot.lot()).stream().map(CertifiedLot::productId);
            case RecallScope.OfBatch batch ->
                batchLotAndProductQueries.ofBatches(Stream.of(new BatchRef(batch.batch())));
            case RecallScope.OfItems some ->
                batchLotAndProductQueries.ofBatches(
                        some.items().stream().map(BatchItems::batch).map(BatchRef::new));
            case RecallScope.OfUnit unit ->
                batchLotAndProductQueries.ofBatches(
                        unitRepository.packings(unit.unit()).stream().map(step -> step.ref()));
        };
    }
}
