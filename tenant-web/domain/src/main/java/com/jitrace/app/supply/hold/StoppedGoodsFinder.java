package com.jitrace.app.supply.hold;

import com.jitrace.app.goods.custody.RecalledItemFinder;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.goods.movement.rule.StoppedGoods;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallCache;
import com.jitrace.app.sync.readmodel.RecalledItemQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one answer to whether a brand's goods are stopped: by a recall, a hold, a mark of loss or theft, a held or recalled part inside, or their
 * expiry. Movements and the tills' lists ask it, in the brand's open database. A verdict takes recalls and holds from it, and reads the mark itself
 * for its words. Goods that no stop can concern cost no query. Packs are asked apart, because they must not run in a database's session.
 */
@ApplicationScoped
public class StoppedGoodsFinder implements StoppedGoods {

    private static final int BYTES_PER_STOP = 200;

    private static final QueryCache.Query<InForce> IN_FORCE = new QueryCache.Query<>(
            stops -> BYTES_PER_STOP * stops.size(),
            Stream.concat(Stream.of("part_hold"), GoodsMarkRepository.TABLES.stream())
                    .toArray(String[]::new));

    /**
     * A brand's holds and losses. Two values are equal while nobody has changed any.
     *
     * @param holds by their batch or lot
     * @param heldLotProducts the products of the held lots
     * @param lost by batch
     */
    public record InForce(
            Map<String, List<PartHold.Target>> holds,
            Set<ProductId> heldLotProducts,
            Map<BatchRef, List<IndexSpan>> lost) {

        int size() {
            return holds.values().stream().mapToInt(List::size).sum()
                    + lost.values().stream().mapToInt(List::size).sum();
        }

        boolean mayHold(BatchRef ref, Set<ProductId> products) {
            return holds.containsKey(ref.value()) || !Collections.disjoint(heldLotProducts, products);
        }

        BitSet lostOf(BatchRef ref) {
            BitSet items = new BitSet();
            lost.getOrDefault(ref, List.of()).forEach(span -> items.set(span.first(), span.last() + 1));
            return items;
        }
    }

    /**
     * What stops one item beside the days of its lot.
     *
     * @param other the gravest of a loss, a hold and a blocked part
     */
    public record OfItem(List<CertifiedRecall> recalls, Optional<MovementRefusalReason> other) {}

    private final QueryCache cache;
    private final RecallCache recallCache;
    private final ReadModelQueries readModelQueries;
    private final PartQueries partQueries;
    private final PartHoldRepository partHoldRepository;
    private final GoodsMarkRepository goodsMarkRepository;
    private final ItemsWithBlockedPartsFinder.Factory blockedContentsFactory;
    private final RecalledItemFinder recalledItemFinder;
    private final RecalledItemQueries recalledItemQueries;
    private final ExpiredItemQueries expiredItemQueries;

    @Inject
    StoppedGoodsFinder(
            QueryCache cache,
            RecallCache recallCache,
            ReadModelQueries readModelQueries,
            PartQueries partQueries,
            PartHoldRepository partHoldRepository,
            GoodsMarkRepository goodsMarkRepository,
            ItemsWithBlockedPartsFinder.Factory blockedContentsFactory,
            RecalledItemFinder recalledItemFinder,
            RecalledItemQueries recalledItemQueries,
            ExpiredItemQueries expiredItemQueries) {
        this.expiredItemQueries = expiredItemQueries;
        this.recalledItemQueries = recalledItemQueries;
        this.recalledItemFinder = recalledItemFinder;
        this.cache = cache;
        this.recallCache = recallCache;
        this.readModelQueries = readModelQueries;
        this.partQueries = partQueries;
        this.partHoldRepository = partHoldRepository;
        this.goodsMarkRepository = goodsMarkRepository;
        this.blockedContentsFactory = blockedContentsFactory;
    }

    @Override
    public List<MovementObstacle> among(List<BatchItems> items, Set<ProductId> products, Optional<LocalDate> saleDay) {
        Set<BatchRef> refs =
                items.stream().map(BatchItems::batch).map(BatchRef::new).collect(Collectors.toSet());
        List<MovementObstacle> found = new ArrayList<>();
        if (!refs.isEmpty() && recallCache.anyInForce(products, refs)) {
            found.addAll(recalled(items));
        }
        found.addAll(lostHeldOrBlocked(items, products));
        saleDay.ifPresent(day -> expiredItemQueries
                .among(refs, products, day)
                .forEach((last, expired) -> goods(expired.and(ItemSet.ofItems(items)))
                        .forEach(some -> found.add(MovementObstacle.of(MovementRefusalReason.EXPIRED, some, last)))));
        return found;
    }

    @Override
    public Map<BatchRef, BitSet> apartFromRecalls(List<BatchRef> batches) {
        Map<BatchRef, BitSet> stopped = new HashMap<>();
        if (inForce().size() > 0 || recallCache.anyInForce(Set.of(), Set.of())) {
            List<CertifiedBatch> known = readModelQueries.batches(batches);
            lostHeldOrBlocked(
                            known.stream()
                                    .map(batch ->
                                            new BatchItems(batch.ref().value(), IndexRanges.of(0, batch.count() - 1)))
                                    .toList(),
                            known.stream().map(CertifiedBatch::productId).collect(Collectors.toSet()))
                    .stream()
                    .map(MovementObstacle::goods)
                    .forEach(some -> stopped.computeIfAbsent(some.ref(), ref -> new BitSet())
                            .set(some.first(), some.last() + 1));
        }
        return stopped;
    }

    private List<MovementObstacle> recalled(List<BatchItems> items) {
        ItemSet named = ItemSet.ofItems(items);
        return recalledItemFinder
                .among(items.stream()
                        .map(some -> new RecalledItemFinder.Hull(
                                new BatchRef(some.batch()),
                                readModelQueries
                                        .batch(new BatchRef(some.batch()))
                                        .map(CertifiedBatch::productId)
                                        .orElse(ProductId.NONE),
                                ItemStateRun.spansOf(some)))
                        .toList())
                .stream()
                .flatMap(found -> goods(ItemSet.of(
                                        found.hull().ref(),
                                        found.span().first(),
                                        found.span().last())
                                .and(named))
                        .map(some -> new MovementObstacle(
                                MovementRefusalReason.RECALLED,
                                some,
                                found.words().reason(),
                                found.words().remedy())))
                .toList();
    }

    private List<MovementObstacle> lostHeldOrBlocked(List<BatchItems> items, Set<ProductId> products) {
        InForce stops = inForce();
        boolean mayBlockParts = !stops.holds().isEmpty() || recallCache.anyInForce(Set.of(), Set.of());
        List<MovementObstacle> found = new ArrayList<>();
        for (BatchItems some : items) {
            BatchRef ref = new BatchRef(some.batch());
            List<IndexSpan> spans = ItemStateRun.spansOf(some);
            BitSet lost = stops.lostOf(ref);
            BitSet held = stops.mayHold(ref, products) ? held(ref, spans) : new BitSet();
            BitSet withBlockedParts = mayBlockParts && hasContents(ref)
                    ? blockedContentsFactory.create(readModelQueries).among(ref, spans)
                    : new BitSet();
            held.andNot(lost);
            withBlockedParts.andNot(lost);
            withBlockedParts.andNot(held);
            found.addAll(obstacles(MovementRefusalReason.LOST, some, lost));
            found.addAll(obstacles(MovementRefusalReason.ON_HOLD, some, held));
            found.addAll(obstacles(MovementRefusalReason.BLOCKED_PARTS, some, withBlockedParts));
        }
        return found;
    }

    /** @param state of the item; its recalls are those up to that cursor, which a proof must match */
    public OfItem of(BatchRef ref, int index, ProductId product, ReadModelQueries.StateAtCursor state) {
        return new OfItem(
                recallCache.ofItem(product, ref, index, state),
                lostHeldOrBlocked(List.of(new BatchItems(ref.value(), IndexRanges.of(index, index))), Set.of(product))
                        .stream()
                        .map(MovementObstacle::why)
                        .findFirst());
    }

    /** All items of these batches that are recalled, held, lost or stolen, or that contain a held or recalled part. */
    public ItemSet all(Set<BatchRef> batches, InForce stops) {
        ItemSet blocked =
                ItemSet.of(recalledItemQueries.of(List.copyOf(batches))).or(held(stops));
        Set<String> targets = Stream.concat(
                        stops.holds().keySet().stream(),
                        readModelQueries.recallsInForce().stream()
                                .map(recall -> recall.target().target()))
                .collect(Collectors.toSet());
        return blocked.or(
                        ItemSet.of(stops.lost().keySet().stream().collect(Collectors.toMap(ref -> ref, stops::lostOf))))
                .or(
                        targets.isEmpty()
                                ? ItemSet.NONE
                                : blockedContentsFactory
                                        .create(readModelQueries)
                                        .around(blocked, targets));
    }

    /** The expired items that may be on a shelf, by batch. */
    public Map<BatchRef, BitSet> expired(Instant now) {
        return expiredItemQueries.inStock(now);
    }

    private ItemSet held(InForce stops) {
        Set<BatchRef> refs = new TreeSet<>();
        stops.holds().forEach((target, holds) -> {
            if (holds.getFirst().scope().equals(PartHold.LOT)) {
                partQueries.itemsOf(target).forEach(row -> refs.add(row.ref()));
            } else {
                refs.add(new BatchRef(target));
            }
        });
        return refs.stream()
                .flatMap(ref -> readModelQueries.batch(ref).stream())
                .map(batch -> ItemSet.of(batch.ref(), held(batch.ref(), List.of(new IndexSpan(0, batch.count() - 1)))))
                .reduce(ItemSet.NONE, ItemSet::or);
    }

    public InForce inForce() {
        return cache.get(IN_FORCE, List.of(), () -> {
            List<PartHold.Target> holds = partHoldRepository.allInForce();
            return new InForce(
                    holds.stream().collect(Collectors.groupingBy(PartHold.Target::target)),
                    holds.stream()
                            .filter(hold -> hold.scope().equals(PartHold.LOT))
                            .flatMap(hold -> partQueries.lot(hold.target()).stream())
                            .map(CertifiedLot::productId)
                            .collect(Collectors.toSet()),
                    goodsMarkRepository.newestLostRanges(Integer.MAX_VALUE));
        });
    }

    private BitSet held(BatchRef ref, List<IndexSpan> spans) {
        return blockedContentsFactory.create(readModelQueries).held(ref, spans);
    }

    private boolean hasContents(BatchRef ref) {
        return cache.get(PartQueries.HAS_CONTENTS, List.of(ref), () -> partQueries.hasContents(ref));
    }

    private static List<MovementObstacle> obstacles(MovementRefusalReason why, BatchItems named, BitSet stopped) {
        if (stopped.isEmpty()) {
            return List.of();
        }
        return goods(ItemSet.of(new BatchRef(named.batch()), stopped).and(ItemSet.ofItems(List.of(named))))
                .map(some -> MovementObstacle.of(why, some, ""))
                .toList();
    }

    private static Stream<ItemRangeOrUnit> goods(ItemSet items) {
        return items.stretches().stream().map(some -> ItemRangeOrUnit.items(some.ref(), some.first(), some.last()));
    }
}
