package com.jitrace.app.goods.expected;

import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.entry.Ranges;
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
        Map<String, List<Ranges.Range>> byBatch = new TreeMap<>();
        items.forEach(some -> byBatch.computeIfAbsent(some.batch(), first -> new ArrayList<>())
                .addAll(some.ranges().ranges()));
        return byBatch.entrySet().stream()
                .map(batch -> new BatchItems(batch.getKey(), merged(batch.getValue())))
                .toList();
    }

    private static Ranges merged(List<Ranges.Range> ranges) {
        ranges.sort(Comparator.comparingInt(Ranges.Range::first));
        List<Ranges.Range> merged = new ArrayList<>();
        for (Ranges.Range range : ranges) {
            if (merged.isEmpty() || merged.getLast().last() + 1 < range.first()) {
                merged.add(range);
            } else {
                Ranges.Range before = merged.removeLast();
                merged.add(new Ranges.Range(before.first(), Math.max(before.last(), range.last())));
            }
        }
        return new Ranges(merged);
    }

    public static int count(List<BatchItems> items) {
        return items.stream().mapToInt(some -> some.ranges().count()).sum();
    }

    public static int ranges(List<BatchItems> items) {
        return items.stream().mapToInt(some -> some.ranges().ranges().size()).sum();
    }

    /** Divides joined items so that one entry can name each portion. */
    public static List<List<BatchItems>> portions(List<BatchItems> items) {
        if (ranges(items) <= PORTION_RANGES_MAX && count(items) <= Limits.ENTRY_ITEMS_MAX) {
            return items.isEmpty() ? List.of() : List.of(items);
        }
        List<List<BatchItems>> portions = new ArrayList<>();
        int room = 0;
        for (BatchItems some : items) {
            for (Ranges.Range range : some.ranges().ranges()) {
                for (int first = range.first(); first <= range.last(); ) {
                    if (room == 0 || portions.getLast().size() == PORTION_RANGES_MAX) {
                        portions.add(new ArrayList<>());
                        room = Limits.ENTRY_ITEMS_MAX;
                    }
                    int taken = Math.min(room, range.last() - first + 1);
                    portions.getLast().add(new BatchItems(some.batch(), Ranges.of(first, first + taken - 1)));
                    room -= taken;
                    first += taken;
                }
            }
        }
        return portions.stream().map(portion -> joined(portion.stream())).toList();
    }
}
