package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The runs that one transaction works on. Each row is read once and changed in memory; queries see the changes after {@link #flush}. No other
 * transaction may write the table meanwhile.
 */
public final class ItemRunBuffer {
    /** Spans with at most so many items between them are read as one, because a row costs less than a subquery. */
    private static final int GAP_ITEMS_MAX = 16;

    private static final class Batch {
        private final Map<Integer, StoredItemRun> stored = new HashMap<>();
        private final NavigableMap<Integer, StoredItemRun> present = new TreeMap<>();
        private final NavigableMap<Integer, Integer> lastOfLoadedSpans = new TreeMap<>();
        private final Set<Integer> changed = new TreeSet<>();

        /** Ends of rows that are no longer mixed, and may equal a neighbour that was not read. */
        private final List<IndexSpan> unmergedEnds = new ArrayList<>();

        boolean has(IndexSpan span) {
            Map.Entry<Integer, Integer> loaded = lastOfLoadedSpans.floorEntry(span.first());
            return loaded != null && loaded.getValue() >= span.last();
        }

        List<StoredItemRun> overlapping(IndexSpan span) {
            Map.Entry<Integer, StoredItemRun> before = present.floorEntry(span.first());
            int from =
                    before != null && before.getValue().whole().last() >= span.first() ? before.getKey() : span.first();
            return List.copyOf(present.subMap(from, true, span.last(), true).values());
        }

        void replace(List<StoredItemRun> before, List<StoredItemRun> after) {
            for (StoredItemRun row : before) {
                present.remove(row.whole().first());
                changed.add(row.whole().first());
            }
            for (StoredItemRun row : after) {
                present.put(row.whole().first(), row);
                changed.add(row.whole().first());
            }
            if (!before.isEmpty() && !after.isEmpty()) {
                noteEnd(
                        before.getFirst(),
                        after.getFirst(),
                        after.getFirst().whole().first());
                noteEnd(
                        before.getLast(),
                        after.getLast(),
                        after.getLast().whole().last());
            }
        }

        private void noteEnd(StoredItemRun before, StoredItemRun after, int index) {
            if (before.isMixed() && !after.isMixed()) {
                unmergedEnds.add(new IndexSpan(index, index));
            }
        }
    }

    private final ItemRunTable table;

    private final ItemRunTableRepository itemRunTableRepository;
    private final Map<BatchRef, Batch> batches = new TreeMap<>();

    ItemRunBuffer(ItemRunTableRepository itemRunTableRepository, ItemRunTable table) {

        this.itemRunTableRepository = itemRunTableRepository;

        this.table = table;
    }

    /** Reads the runs of many items with few queries. Without it, each span is read when it is first used. */
    public void preload(List<BatchItems> items) {
        preload(items.stream()
                .collect(Collectors.groupingBy(
                        batchItems -> new BatchRef(batchItems.batch()),
                        Collectors.flatMapping(some -> ItemStateRun.spansOf(some).stream(), Collectors.toList()))));
    }

    /** @param spans in any order */
    public void preload(BatchRef ref, List<IndexSpan> spans) {
        preload(Map.of(ref, spans));
    }

    private void preload(Map<BatchRef, List<IndexSpan>> spansByRef) {
        Map<BatchRef, List<IndexSpan>> missing = new TreeMap<>();
        spansByRef.forEach((ref, spans) -> missing.put(
                ref,
                IndexSpan.hulls(
                        GAP_ITEMS_MAX,
                        spans.stream()
                                .map(ItemRunBuffer::withNeighbours)
                                .filter(span -> !batch(ref).has(span))
                                .toList())));
        for (StoredItemRun row : itemRunTableRepository.read(table, missing)) {
            Batch batch = batch(row.ref());
            if (batch.stored.putIfAbsent(row.whole().first(), row) == null) {
                batch.present.put(row.whole().first(), row);
            }
        }
        missing.forEach((ref, hulls) ->
                hulls.forEach(hull -> batch(ref).lastOfLoadedSpans.merge(hull.first(), hull.last(), Math::max)));
    }

    /** A changed run may have to be merged with its neighbours. */
    private static IndexSpan withNeighbours(IndexSpan span) {
        return new IndexSpan(Math.max(0, span.first() - 1), span.last() + 1);
    }

    /** The runs cut to the span, with {@link ItemState#UNTOLD} runs in the gaps. */
    public List<ItemStateRun> within(BatchRef ref, IndexSpan span) {
        return ItemStateRun.within(
                StoredItemRun.unpack(loaded(ref, span).overlapping(span)), span.first(), span.last());
    }

    public void change(BatchRef ref, IndexSpan span, UnaryOperator<ItemState> change) {
        Batch batch = loaded(ref, span);
        List<StoredItemRun> before = batch.overlapping(withNeighbours(span));
        batch.replace(
                before,
                StoredItemRun.pack(ref, ItemStateRun.change(StoredItemRun.unpack(before), List.of(span), change)));
    }

    private Batch loaded(BatchRef ref, IndexSpan span) {
        Batch batch = batch(ref);
        if (!batch.has(withNeighbours(span))) {
            preload(ref, List.of(span));
        }
        return batch;
    }

    private Batch batch(BatchRef ref) {
        return batches.computeIfAbsent(ref, unknown -> new Batch());
    }

    /** Writes the rows that differ from the stored ones. */
    public void flush() {
        while (batches.values().stream().anyMatch(batch -> !batch.unmergedEnds.isEmpty())) {
            mergeEnds();
        }
        List<StoredItemRun> gone = new ArrayList<>();
        List<StoredItemRun> different = new ArrayList<>();
        for (Batch batch : batches.values()) {
            for (int first : batch.changed) {
                StoredItemRun row = batch.present.get(first);
                if (row == null) {
                    Optional.ofNullable(batch.stored.remove(first)).ifPresent(gone::add);
                } else if (!row.equals(batch.stored.put(first, row))) {
                    different.add(row);
                }
            }
            batch.changed.clear();
        }
        itemRunTableRepository.delete(table, gone);
        itemRunTableRepository.store(table, different);
    }

    private void mergeEnds() {
        Map<BatchRef, List<IndexSpan>> ends = new TreeMap<>();
        batches.forEach((ref, batch) -> {
            if (!batch.unmergedEnds.isEmpty()) {
                ends.put(ref, List.copyOf(batch.unmergedEnds));
                batch.unmergedEnds.clear();
            }
        });
        preload(ends);
        ends.forEach((ref, spans) -> spans.forEach(span -> change(ref, span, UnaryOperator.identity())));
    }
}
