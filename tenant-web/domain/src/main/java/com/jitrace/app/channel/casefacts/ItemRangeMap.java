package com.jitrace.app.channel.casefacts;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Values for ranges of a batch's items. A later value replaces earlier ones where they overlap. */
final class ItemRangeMap<T> {
    record Range<T>(int first, int last, T value) {}

    private final TreeMap<Integer, Range<T>> byFirst = new TreeMap<>();

    void put(Range<T> range) {
        splitBefore(range.first());
        splitBefore(range.last() + 1);
        byFirst.subMap(range.first(), range.last() + 1).clear();
        byFirst.put(range.first(), range);
    }

    /** The ranges within first…last, cut to it, ascending. */
    List<Range<T>> within(int first, int last) {
        splitBefore(first);
        splitBefore(last + 1);
        return List.copyOf(byFirst.subMap(first, last + 1).values());
    }

    private void splitBefore(int index) {
        Map.Entry<Integer, Range<T>> lower = byFirst.lowerEntry(index);
        if (lower != null && lower.getValue().last() >= index) {
            Range<T> range = lower.getValue();
            byFirst.put(range.first(), new Range<>(range.first(), index - 1, range.value()));
            byFirst.put(index, new Range<>(index, range.last(), range.value()));
        }
    }
}
