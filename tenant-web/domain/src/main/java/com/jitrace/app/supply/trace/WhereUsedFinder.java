package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.goods.lot.MaterialUnitRepository;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UncodedPartStock;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds every item that now contains some goods, level by level. Items are kept as bit sets, so that a million of them need a few megabytes. */
@ApplicationScoped
public class WhereUsedFinder {
    private static final int STOCK_ROWS_MAX = 100_000;

    /** Sets of items by batch. */
    static final class Items {
        private final Map<BatchRef, BitSet> byRef = new TreeMap<>();

        void add(BatchRef ref, int first, int last) {
            of(ref).set(first, last + 1);
        }

        /** Adds those of first…last that are among the bits. */
        void addAmong(BatchRef ref, BitSet bits, int first, int last) {
            bits.get(first, last + 1).stream().forEach(offset -> of(ref).set(first + offset));
        }

        private BitSet of(BatchRef ref) {
            return byRef.computeIfAbsent(ref, r -> new BitSet());
        }

        /** Adds the items of the other set and returns those that were new. */
        Items take(Items other) {
            Items fresh = new Items();
            other.byRef.forEach((ref, bits) -> {
                BitSet news = (BitSet) bits.clone();
                news.andNot(of(ref));
                if (!news.isEmpty()) {
                    of(ref).or(news);
                    fresh.byRef.put(ref, news);
                }
            });
            return fresh;
        }

        boolean isEmpty() {
            return byRef.isEmpty();
        }

        long count() {
            return byRef.values().stream().mapToLong(BitSet::cardinality).sum();
        }

        /** The items as ranges, ascending. */
        List<ItemNumberRange> stretches() {
            List<ItemNumberRange> all = new ArrayList<>();
            byRef.forEach((ref, bits) -> {
                for (int first = bits.nextSetBit(0); first >= 0; ) {
                    int end = bits.nextClearBit(first);
                    all.add(new ItemNumberRange(ref, first, end - 1));
                    first = bits.nextSetBit(end);
                }
            });
            return all;
        }
    }

    /** @param cut whether the search stopped at the limit */
    record Found(Items items, boolean cut) {}

    private final Databases databases;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final ReadModelQueries readModelQueries;
    private final MaterialUnitRepository materialUnitRepository;
    private final PartQueries partQueries;

    @Inject
    WhereUsedFinder(
            Databases databases,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            ReadModelQueries readModelQueries,
            MaterialUnitRepository materialUnitRepository,
            PartQueries partQueries) {
        this.databases = databases;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.readModelQueries = readModelQueries;
        this.materialUnitRepository = materialUnitRepository;
        this.partQueries = partQueries;
    }

    /** The items that now contain something of the origin, at any depth. */
    Found of(OrganisationId self, TraceOrigin origin) {
        Items all = new Items();
        Items level = new Items();
        origin.items().forEach(some -> level.add(some.ref(), some.first(), some.last()));
        Items next = above(level);
        if (!origin.lot().isEmpty()) {
            holders(self, origin.lot()).forEach(name -> {
                int slash = name.indexOf('/');
                int index = Integer.parseInt(name.substring(slash + 1));
                next.add(new BatchRef(name.substring(0, slash)), index, index);
            });
        }
        Items fresh = all.take(next);
        for (int depth = 1; depth < AssemblyGraphSearch.DEPTH_MAX && !fresh.isEmpty(); depth++) {
            if (all.count() > FaultImpactSummary.ITEMS_MAX) {
                return new Found(all, true);
            }
            fresh = all.take(above(fresh));
        }
        return new Found(all, !fresh.isEmpty());
    }

    /**
     * Where goods are, also inside other items.
     *
     * @param byParty what each party holds, expects or has built in
     */
    public record Spread(Map<PartyId, List<ItemNumberRange>> byParty, boolean anySold) {}

    /** The origin's items, and those that now contain something of it. */
    public ItemSet affected(OrganisationId brand, TraceOrigin origin) {
        return withContainers(brand, origin).byRef.entrySet().stream()
                .map(batch -> ItemSet.of(batch.getKey(), batch.getValue()))
                .reduce(ItemSet.NONE, ItemSet::or);
    }

    private Items withContainers(OrganisationId brand, TraceOrigin origin) {
        Items all = of(brand, origin).items();
        origin.items().forEach(some -> all.add(some.ref(), some.first(), some.last()));
        return all;
    }

    /** For goods of this brand, whose database has every step of them. */
    public Spread spread(OrganisationId brand, TraceOrigin origin) {
        Items all = withContainers(brand, origin);
        Map<PartyId, Items> byParty = new TreeMap<>();
        Function<PartyId, Items> itemsOf = party -> byParty.computeIfAbsent(party, first -> new Items());
        Items sold = new Items();
        all.byRef.forEach((ref, bits) -> databases.inTransaction(brand, () -> {
            IndexSpan span = new IndexSpan(bits.nextSetBit(0), bits.length() - 1);
            partQueries
                    .fittings(ref, span)
                    .forEach(
                            fitted -> itemsOf.apply(fitted.party()).addAmong(ref, bits, fitted.first(), fitted.last()));
            readModelQueries.standings(ref, bits, (first, last, status, custodian, addressee) -> {
                if (status.equals(ItemState.SOLD)) {
                    sold.addAmong(ref, bits, first, last);
                } else if (status.equals(ItemState.RELEASED)) {
                    Stream.of(custodian, addressee)
                            .filter(party -> !party.isEmpty())
                            .forEach(party -> itemsOf.apply(party).addAmong(ref, bits, first, last));
                }
            });
            return true;
        }));
        byParty.values().removeIf(Items::isEmpty);
        return new Spread(
                byParty.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, party -> party.getValue().stretches())),
                !sold.isEmpty());
    }

    private List<String> holders(OrganisationId self, String lot) {
        return databases.inTransaction(
                self,
                () -> partQueries.stockOf(lot, STOCK_ROWS_MAX).stream()
                        .map(UncodedPartStock::holder)
                        .filter(holder -> holder.contains("/"))
                        .toList());
    }

    /** The items that directly contain these now. */
    private Items above(Items level) {
        Items above = new Items();
        level.byRef.forEach((ref, bits) -> codeBatchIssuerRepository
                .owner(ref)
                .ifPresent(owner -> databases.inTransaction(owner, () -> {
                    partQueries.insideNow(ref, bits, (first, last, parentRef, parentIndex) -> {
                        int hit = bits.nextSetBit(first);
                        if (hit >= 0 && hit <= last) {
                            above.add(parentRef, parentIndex, parentIndex);
                        }
                    });
                    return true;
                })));
        return above;
    }

    /** The numbers of these items by state and holder, as far as this organisation may see them. */
    FaultImpactSummary reach(OrganisationId self, TraceOrigin origin) {
        Found found = of(self, origin);
        return databases.inTransaction(self, () -> {
            Map<String, Long> byStatus = new TreeMap<>();
            Map<String, Long> held = new TreeMap<>();
            Map<BatchRef, Long> byBatch = new TreeMap<>();
            long[] onTheWay = {0};
            long[] told = {0};
            found.items().byRef.forEach((ref, bits) -> {
                int end = bits.length() - 1;
                readModelQueries.standings(ref, bits, (first, last, status, custodian, addressee) -> {
                    int hit = bits.nextSetBit(first);
                    if (hit < 0 || hit > last || status.isEmpty()) {
                        return;
                    }
                    long count = bits.get(first, Math.min(last, end) + 1).cardinality();
                    told[0] += count;
                    byBatch.merge(ref, count, Long::sum);
                    byStatus.merge(status, count, Long::sum);
                    if (!addressee.isEmpty()) {
                        onTheWay[0] += count;
                    } else if (status.equals(ItemState.RELEASED)) {
                        held.merge(custodian.value(), count, Long::sum);
                    }
                });
            });
            long items = found.items().count();
            return new FaultImpactSummary(
                    origin.count(),
                    items,
                    items - byStatus.getOrDefault(ItemState.CONSUMED, 0L),
                    byStatus,
                    onTheWay[0],
                    held,
                    items - told[0],
                    stock(origin.lot()),
                    found.cut(),
                    origin.lot().isEmpty() ? MaterialMeasureUnit.PIECE : materialUnitRepository.ofLot(origin.lot()),
                    byBatch);
        });
    }

    private Map<String, Long> stock(String lot) {
        Map<String, Long> stock = new TreeMap<>();
        if (!lot.isEmpty()) {
            partQueries.stockOf(lot, STOCK_ROWS_MAX).stream()
                    .filter(some -> !some.holder().contains("/"))
                    .forEach(some -> stock.merge(some.holder(), some.qty(), Long::sum));
        }
        return stock;
    }
}
