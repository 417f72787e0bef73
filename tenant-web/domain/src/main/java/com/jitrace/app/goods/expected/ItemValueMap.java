package com.jitrace.app.goods.expected;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A value for each item, stored by ranges. The cost of reading or changing a range grows with its parts, not with its items. */
public final class ItemValueMap<T> {

    /** Items first…last of a batch, which have one value. */
    public record Part<T>(BatchRef ref, int first, int last, T value) {
        public BatchItems items() {
            return new BatchItems(ref.value(), IndexRanges.of(first, last));
        }

        public int count() {
            return new IndexSpan(first, last).count();
        }
    }

    private final Map<BatchRef, NavigableMap<Integer, Part<T>>> batches = new HashMap<>();
    private final T absent;

    /** @param absent the value of items that were given none */
    public ItemValueMap(T absent) {
        this.absent = absent;
    }

    public void put(BatchRef ref, int first, int last, T value) {
        NavigableMap<Integer, Part<T>> parts = batches.computeIfAbsent(ref, unknown -> new TreeMap<>());
        cutAt(parts, first);
        cutAt(parts, last + 1);
        parts.subMap(first, last + 1).clear();
        parts.put(first, new Part<>(ref, first, last, value));
    }

    public void change(Collection<BatchItems> items, UnaryOperator<T> change) {
        of(items).forEach(part -> put(part.ref, part.first, part.last, change.apply(part.value)));
    }

    /** Parts that cover exactly these items, in their order. */
    public List<Part<T>> of(Collection<BatchItems> items) {
        List<Part<T>> all = new ArrayList<>();
        for (BatchItems some : items) {
            some.ranges()
                    .ranges()
                    .forEach(range -> all.addAll(of(new BatchRef(some.batch()), range.first(), range.last())));
        }
        return all;
    }

    public List<Part<T>> of(BatchRef ref, int first, int last) {
        NavigableMap<Integer, Part<T>> parts = batches.getOrDefault(ref, Collections.emptyNavigableMap());
        List<Part<T>> all = new ArrayList<>();
        int next = first;
        for (Part<T> part : parts.subMap(Objects.requireNonNullElse(parts.floorKey(first), first), last + 1)
                .values()) {
            if (next < part.first) {
                all.add(new Part<>(ref, next, part.first - 1, absent));
            }
            if (next <= part.last) {
                all.add(new Part<>(ref, Math.max(next, part.first), Math.min(last, part.last), part.value));
                next = part.last + 1;
            }
        }
        if (next <= last) {
            all.add(new Part<>(ref, next, last, absent));
        }
        return all;
    }

    private void cutAt(NavigableMap<Integer, Part<T>> parts, int index) {
        Map.Entry<Integer, Part<T>> before = parts.lowerEntry(index);
        if (before != null && before.getValue().last >= index) {
            Part<T> whole = before.getValue();
            parts.put(whole.first, new Part<>(whole.ref, whole.first, index - 1, whole.value));
            parts.put(index, new Part<>(whole.ref, index, whole.last, whole.value));
        }
    }
}
