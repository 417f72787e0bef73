package com.jitrace.app.goods.selection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** An immutable set of items, grouped by batch. */
public final class ItemSet {
    public static final ItemSet NONE = new ItemSet(Map.of());

    private final Map<BatchRef, BitSet> byRef;

    private ItemSet(Map<BatchRef, BitSet> byRef) {
        this.byRef = byRef;
    }

    public static ItemSet of(List<ItemNumberRange> stretches) {
        Map<BatchRef, BitSet> all = new TreeMap<>();
        stretches.forEach(
                one -> all.computeIfAbsent(one.ref(), ref -> new BitSet()).set(one.first(), one.last() + 1));
        return new ItemSet(all);
    }

    public static ItemSet of(BatchRef ref, int first, int last) {
        return of(List.of(new ItemNumberRange(ref, first, last)));
    }

    /** A bit is an item's index. */
    public static ItemSet of(BatchRef ref, BitSet items) {
        return items.isEmpty() ? NONE : new ItemSet(Map.of(ref, (BitSet) items.clone()));
    }

    /** The same for several batches, by their refs. */
    public static ItemSet of(Map<BatchRef, BitSet> items) {
        return NONE.or(new ItemSet(items));
    }

    /** The indices of its items in this batch. */
    public BitSet indices(BatchRef ref) {
        return (BitSet) byRef.getOrDefault(ref, new BitSet()).clone();
    }

    public static ItemSet ofItems(List<BatchItems> items) {
        return of(items.stream()
                .flatMap(some -> some.ranges().ranges().stream()
                        .map(range -> new ItemNumberRange(new BatchRef(some.batch()), range.first(), range.last())))
                .toList());
    }

    public ItemSet and(ItemSet other) {
        return with(other, BitSet::and);
    }

    public ItemSet or(ItemSet other) {
        return with(other, BitSet::or);
    }

    public ItemSet without(ItemSet other) {
        return with(other, BitSet::andNot);
    }

    private interface Change {
        void to(BitSet mine, BitSet theirs);
    }

    private ItemSet with(ItemSet other, Change change) {
        Map<BatchRef, BitSet> all = new TreeMap<>();
        Set<BatchRef> refs = new java.util.TreeSet<>(byRef.keySet());
        refs.addAll(other.byRef.keySet());
        for (BatchRef ref : refs) {
            BitSet mine = (BitSet) byRef.getOrDefault(ref, new BitSet()).clone();
            change.to(mine, other.byRef.getOrDefault(ref, new BitSet()));
            if (!mine.isEmpty()) {
                all.put(ref, mine);
            }
        }
        return new ItemSet(all);
    }

    public boolean contains(BatchRef ref, IndexSpan span) {
        BitSet bits = byRef.get(ref);
        return bits != null && bits.nextClearBit(span.first()) > span.last();
    }

    public boolean isEmpty() {
        return byRef.isEmpty();
    }

    public int count() {
        return byRef.values().stream().mapToInt(BitSet::cardinality).sum();
    }

    public Set<BatchRef> refs() {
        return Set.copyOf(byRef.keySet());
    }

    /** The items as ranges, ascending. */
    public List<ItemNumberRange> stretches() {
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

    /** The items in the form that entries use. */
    public List<BatchItems> items() {
        return byRef.entrySet().stream()
                .map(e -> new BatchItems(
                        e.getKey().value(),
                        IndexRanges.ofIndices(e.getValue().stream().toArray())))
                .toList();
    }
}
