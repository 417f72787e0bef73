package com.jitrace.app.supply.hold;

import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.goods.movement.rule.StoppedGoods;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallCache;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one answer to whether a brand has stopped goods without recalling them: by a hold, by a mark of loss or theft, or through a held or recalled
 * part inside. Movements, verdicts and the tills' lists ask it, in the brand's open database. Goods that no stop can concern cost no query.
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
            Set<String> heldLotProducts,
            Map<String, List<ItemStateRun.Span>> lost) {

        int size() {
            return holds.values().stream().mapToInt(List::size).sum()
                    + lost.values().stream().mapToInt(List::size).sum();
        }

        boolean mayHold(String ref, Set<String> products) {
            return holds.containsKey(ref) || !Collections.disjoint(heldLotProducts, products);
        }

        BitSet lostOf(String ref) {
            BitSet items = new BitSet();
            lost.getOrDefault(ref, List.of()).forEach(span -> items.set(span.first(), span.last() + 1));
            return items;
        }
    }

    private final QueryCache cache;
    private final RecallCache recallCache;
    private final ReadModelQueries readModelQueries;
    private final PartQueries partQueries;
    private final PartHoldRepository partHoldRepository;
    private final GoodsMarkRepository goodsMarkRepository;
    private final ItemsWithBlockedPartsFinder.Factory blockedContentsFactory;

    @Inject
    StoppedGoodsFinder(
            QueryCache cache,
            RecallCache recallCache,
            ReadModelQueries readModelQueries,
            PartQueries partQueries,
            PartHoldRepository partHoldRepository,
            GoodsMarkRepository goodsMarkRepository,
            ItemsWithBlockedPartsFinder.Factory blockedContentsFactory) {
        this.cache = cache;
        this.recallCache = recallCache;
        this.readModelQueries = readModelQueries;
        this.partQueries = partQueries;
        this.partHoldRepository = partHoldRepository;
        this.goodsMarkRepository = goodsMarkRepository;
        this.blockedContentsFactory = blockedContentsFactory;
    }

    @Override
    public List<MovementObstacle> among(List<BatchItems> items, Set<String> products) {
        InForce stops = inForce();
        List<MovementObstacle> found = new ArrayList<>();
        for (BatchItems some : items) {
            String ref = some.batch();
            ItemStateRun.Span hull = new ItemStateRun.Span(
                    some.ranges().ranges().getFirst().first(), some.ranges().last());
            BitSet lost = stops.lostOf(ref);
            BitSet held = stops.mayHold(ref, products) ? held(ref, hull) : new BitSet();
            BitSet withBlockedParts = mayHaveBlockedParts(stops, ref)
                    ? blockedContentsFactory.create(readModelQueries).among(ref, hull)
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

    /** The gravest stop of one item. */
    public Optional<MovementRefusalReason> of(String ref, int index, String product) {
        return among(List.of(new BatchItems(ref, IndexRanges.of(index, index))), Set.of(product)).stream()
                .map(MovementObstacle::why)
                .findFirst();
    }

    /** All items that are held, lost or stolen themselves. */
    public ItemSet heldOrLost(InForce stops) {
        Set<String> refs = new TreeSet<>(stops.lost().keySet());
        stops.holds().forEach((target, holds) -> {
            if (holds.getFirst().scope().equals(PartHold.LOT)) {
                partQueries.itemsOf(target).forEach(row -> refs.add(row.ref()));
            } else {
                refs.add(target);
            }
        });
        return refs.stream()
                .flatMap(ref -> readModelQueries.batch(ref).stream())
                .map(batch -> {
                    BitSet items = stops.lostOf(batch.ref());
                    items.or(held(batch.ref(), new ItemStateRun.Span(0, batch.count() - 1)));
                    return ItemSet.of(batch.ref(), items);
                })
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

    private BitSet held(String ref, ItemStateRun.Span items) {
        return blockedContentsFactory.create(readModelQueries).own(ref, items).held();
    }

    private boolean mayHaveBlockedParts(InForce stops, String ref) {
        return (!stops.holds().isEmpty() || recallCache.anyInForce(Set.of(), Set.of()))
                && cache.get(PartQueries.HAS_CONTENTS, List.of(ref), () -> partQueries.hasContents(ref));
    }

    private static List<MovementObstacle> obstacles(MovementRefusalReason why, BatchItems named, BitSet stopped) {
        if (stopped.isEmpty()) {
            return List.of();
        }
        return ItemSet.of(named.batch(), stopped).and(ItemSet.ofItems(List.of(named))).stretches().stream()
                .map(some -> MovementObstacle.of(
                        why,
                        ItemRangeOrUnit.items(
                                some.ref(), some.span().first(), some.span().last()),
                        ""))
                .toList();
    }
}
