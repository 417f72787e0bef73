package com.jitrace.app.goods.expected;

import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.IndexRanges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Joins and divides items in the form that entries use. The cost depends on their ranges, not on the size of their batches. */
public final class ItemListJoiner {

    /** So many ranges fit into the bytes of an entry also with the longest numbers. */
    private static final int PORTION_RANGES_MAX = 1_500;

    private ItemListJoiner() {}

    /** Each item once, ascending, with neighbours in one range. */
    public static List<BatchItems> joined(Stream<BatchItems> items) {
        Map<String, List<IndexRanges.Range>> byBatch = new TreeMap<>();
        items.forEach(some -> byBatch.computeIfAbsent(some.batch(), first -> new ArrayList<>())
                .addAll(some.ranges().ranges()));
        return byBatch.entrySet().stream()
                .map(batch -> new BatchItems(batch.getKey(), merged(batch.getValue())))
                .toList();
    }

    private static IndexRanges merged(List<IndexRanges.Range> ranges) {
        ranges.sort(Comparator.comparingInt(IndexRanges.Range::first));
        List<IndexRanges.Range> merged = new ArrayList<>();
        for (IndexRanges.Range range : ranges) {
            if (merged.isEmpty() || merged.getLast().last() + 1 < range.first()) {
                merged.add(range);
            } else {
                IndexRanges.Range before = merged.removeLast();
                merged.add(new IndexRanges.Range(before.first(), Math.max(before.last(), range.last())));
            }
        }
        return new IndexRanges(merged);
    }

    public static int count(List<BatchItems> items) {
        return items.stream().mapToInt(some -> some.ranges().count()).sum();
    }

    public static int ranges(List<BatchItems> items) {
        return items.stream().mapToInt(some -> some.ranges().ranges().size()).sum();
    }

    /** Divides joined items so that one entry can name each portion. */
    public static List<List<BatchItems>> portions(List<BatchItems> items) {
        if (ranges(items) <= PORTION_RANGES_MAX && count(items) <= ChainLimits.ENTRY_ITEMS_MAX) {
            return items.isEmpty() ? List.of() : List.of(items);
        }
        List<List<BatchItems>> portions = new ArrayList<>();
        int room = 0;
        for (BatchItems some : items) {
            for (IndexRanges.Range range : some.ranges().ranges()) {
                for (int first = range.first(); first <= range.last(); ) {
                    if (room == 0 || portions.getLast().size() == PORTION_RANGES_MAX) {
                        portions.add(new ArrayList<>());
                        room = ChainLimits.ENTRY_ITEMS_MAX;
                    }
                    int taken = Math.min(room, range.last() - first + 1);
                    portions.getLast().add(new BatchItems(some.batch(), IndexRanges.of(first, first + taken - 1)));
                    room -= taken;
                    first += taken;
                }
            }
        }
        return portions.stream().map(portion -> joined(portion.stream())).toList();
    }
}
