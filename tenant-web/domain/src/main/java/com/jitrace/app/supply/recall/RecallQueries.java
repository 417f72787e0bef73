package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.sync.readmodel.BatchQueries;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallFlag;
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
    private final BatchQueries batchQueries;
    private final UnitRepository unitRepository;
    private final ReadModelQueries readModelQueries;

    @Inject
    RecallQueries(
            Session session,
            ProductRepository productRepository,
            BatchQueries batchQueries,
            UnitRepository unitRepository,
            ReadModelQueries readModelQueries) {
        this.session = session;
        this.productRepository = productRepository;
        this.batchQueries = batchQueries;
        this.unitRepository = unitRepository;
        this.readModelQueries = readModelQueries;
    }

    /** Oldest first. One with more ranges than an entry can name is divided. */
    List<BrandRecall> ownRecalls() {
        Map<Long, List<RecallFlag>> byId = new TreeMap<>();
        Map<Long, Integer> inForce = new HashMap<>();
        Map<List<Object>, Long> continued = new HashMap<>();
        for (RecallFlag flag : session.createQuery(
                        "from RecallFlag r order by r.id.leafIndex, r.id.part", RecallFlag.class)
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
                .filter(one -> batchQueries.isOwn(one.getValue().getFirst()))
                .map(one -> new BrandRecall(one.getKey(), one.getValue()))
                .toList();
    }

    /** In a transaction on the brand's database. */
    public List<RecallCoverage> coverages(Predicate<RecallFlag> wanted) {
        return readModelQueries.recallsInForce().stream()
                .filter(wanted)
                .collect(Collectors.groupingBy(RecallFlag::leafIndex))
                .values()
                .stream()
                .map(flags -> coverageOf(flags))
                .toList();
    }

    /** Empty unless the recall with this id is in force. */
    public Optional<RecallCoverage> coverageOf(long id) {
        return ownRecalls().stream()
                .filter(recall -> recall.id() == id)
                .map(BrandRecall::inForce)
                .filter(flags -> !flags.isEmpty())
                .findFirst()
                .map(flags -> coverageOf(flags));
    }

    List<String> names(List<RecallScope> scopes) {
        return productRepository.names(
                scopes.stream().flatMap(scope -> ids(scope)).distinct().toList());
    }

    Optional<CertifiedLot> findLot(String id) {
        return batchQueries.findLot(id);
    }

    private RecallCoverage coverageOf(List<RecallFlag> flags) {
        return new RecallCoverage(
                flags.getFirst().blockTime(),
                flags.getFirst().doc(),
                new RecallAffectedItemFinder(this, unitRepository, readModelQueries)
                        .indices(RecalledGoodsNames.scope(flags)));
    }

    private Stream<String> ids(RecallScope scope) {
        return switch (scope) {
            case RecallScope.OfProduct product -> Stream.of(product.product());
            case RecallScope.OfLot lot -> findLot(lot.lot()).stream().map(CertifiedLot::productId);
            case RecallScope.OfBatch batch -> batchQueries.ofBatches(Stream.of(batch.batch()));
            case RecallScope.OfItems some ->
                batchQueries.ofBatches(some.items().stream().map(BatchItems::batch));
            case RecallScope.OfUnit unit ->
                batchQueries.ofBatches(
                        unitRepository.packings(unit.unit()).stream().map(step -> step.ref()));
        };
    }
}
