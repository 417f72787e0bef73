package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.OpenedItem;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.RecallScope;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the items of a brand that a recall covers, in the brand's own read model. */
final class RecallAffectedItemFinder {
    private final ReadModelQueries readModelQueries;

    private final RecallQueries recallQueries;
    private final UnitRepository unitRepository;

    RecallAffectedItemFinder(
            RecallQueries recallQueries, UnitRepository unitRepository, ReadModelQueries readModelQueries) {
        this.recallQueries = recallQueries;
        this.unitRepository = unitRepository;
        this.readModelQueries = readModelQueries;
    }

    /** The effect of a recall with these scopes, which do not overlap; empty without any, or when the chain lacks the goods of one. */
    Optional<RecallImpact> of(List<RecallScope> scopes) {
        RecallImpact effect = RecallImpact.NOTHING;
        Map<BatchRef, NavigableMap<Integer, OpenedItem>> opened = new HashMap<>();
        for (RecallScope scope : scopes) {
            Optional<List<ItemNumberRange>> spans = spans(scope);
            if (spans.isEmpty()) {
                return Optional.empty();
            }
            for (ItemRun items : runs(spans.get())) {
                effect = effect.and(items.run(), opened.computeIfAbsent(items.ref(), this::openedByIndex));
            }
        }
        return scopes.isEmpty() ? Optional.empty() : Optional.of(effect);
    }

    /** The runs of these items, cut to them. A lot of a packing line has a span for each item, so the spans of a batch are read together. */
    private List<ItemRun> runs(List<ItemNumberRange> spans) {
        List<ItemRun> all = new ArrayList<>();
        spans.stream()
                .sorted(Comparator.comparingInt(ItemNumberRange::first))
                .collect(Collectors.groupingBy(
                        ItemNumberRange::ref, Collectors.mapping(ItemNumberRange::span, Collectors.toList())))
                .forEach((ref, ofBatch) -> {
                    NavigableMap<Integer, ItemStateRun> byLast = new TreeMap<>();
                    readModelQueries.runs(ref, ofBatch).forEach(run -> byLast.put(run.last(), run));
                    ofBatch.forEach(span -> byLast.tailMap(span.first()).values().stream()
                            .takeWhile(run -> run.first() <= span.last())
                            .map(run -> new ItemStateRun(
                                    Math.max(run.first(), span.first()),
                                    Math.min(run.last(), span.last()),
                                    run.state()))
                            .forEach(run -> all.add(new ItemRun(ref, run))));
                });
        return all;
    }

    private NavigableMap<Integer, OpenedItem> openedByIndex(BatchRef ref) {
        NavigableMap<Integer, OpenedItem> byIndex = new TreeMap<>();
        readModelQueries.openedItems(ref).forEach(item -> byIndex.put(item.itemIndex(), item));
        return byIndex;
    }

    Optional<RecallImpact> of(RecallScope scope) {
        return of(List.of(scope));
    }

    /** The states that the covered items are in. */
    Set<ItemState> states(List<RecallScope> scopes) {
        return scopes.stream()
                .flatMap(scope -> runs(spans(scope).orElse(List.of())).stream())
                .map(items -> items.run().state())
                .collect(Collectors.toSet());
    }

    /** How many of the covered items this party has now, and got after this time. */
    long arrivedAfter(RecallScope scope, PartyId party, long time) {
        long count = 0;
        for (Map.Entry<BatchRef, BitSet> batch : indices(scope).entrySet()) {
            BitSet arrived = new BitSet();
            readModelQueries
                    .arrivedAfter(batch.getKey(), party, time)
                    .forEach(span -> arrived.set(span.first(), span.last() + 1));
            arrived.and(batch.getValue());
            if (!arrived.isEmpty()) {
                count += readModelQueries.runs(batch.getKey(), arrived.nextSetBit(0), arrived.length() - 1).stream()
                        .filter(run -> run.state().status().equals(ItemState.RELEASED)
                                && run.state().custodian().equals(party))
                        .mapToLong(
                                run -> arrived.get(run.first(), run.last() + 1).cardinality())
                        .sum();
            }
        }
        return count;
    }

    /** The indices of the covered items, by batch. */
    Map<BatchRef, BitSet> indices(RecallScope scope) {
        Map<BatchRef, BitSet> all = new HashMap<>();
        for (ItemNumberRange span : spans(scope).orElse(List.of())) {
            all.computeIfAbsent(span.ref(), ref -> new BitSet()).set(span.first(), span.last() + 1);
        }
        return all;
    }

    private Optional<List<ItemNumberRange>> spans(RecallScope scope) {
        if (scope instanceof RecallScope.OfProduct product) {
            return readModelQueries
                    .product(new ProductId(product.product()))
                    .map(known -> readModelQueries.batchesOf(known.id()).stream()
                            .map(RecallAffectedItemFinder::whole)
                            .toList());
        } else if (scope instanceof RecallScope.OfBatch batch) {
            return readModelQueries.batch(new BatchRef(batch.batch())).map(known -> List.of(whole(known)));
        } else if (scope instanceof RecallScope.OfItems some) {
            return items(some.items());
        } else if (scope instanceof RecallScope.OfLot lot) {
            return recallQueries.findLot(lot.lot()).map(known -> spans(readModelQueries.madeIn(known.id())));
        }
        String unit = ((RecallScope.OfUnit) scope).unit();

        return unitRepository
                .find(unit)
                .map(known -> spans(unitRepository.contents(known.id())))
                .filter(spans -> !spans.isEmpty());
    }

    private static List<ItemNumberRange> spans(List<ItemRun> runs) {
        return runs.stream()
                .map(row -> new ItemNumberRange(
                        row.ref(), row.run().first(), row.run().last()))
                .toList();
    }

    private static ItemNumberRange whole(CertifiedBatch batch) {
        return new ItemNumberRange(batch.ref(), 0, batch.count() - 1);
    }

    private Optional<List<ItemNumberRange>> items(List<BatchItems> items) {
        List<ItemNumberRange> spans = new ArrayList<>();
        for (BatchItems ofBatch : items) {
            Optional<CertifiedBatch> batch = readModelQueries.batch(new BatchRef(ofBatch.batch()));
            for (IndexRanges.Range range : ofBatch.ranges().ranges()) {
                if (batch.isEmpty() || range.last() >= batch.get().count()) {
                    return Optional.empty();
                }
                spans.add(new ItemNumberRange(new BatchRef(ofBatch.batch()), range.first(), range.last()));
            }
        }
        return Optional.of(spans);
    }
}
