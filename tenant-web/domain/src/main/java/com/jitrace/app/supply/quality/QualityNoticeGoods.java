package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.text.ItemNumberRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The goods that a notice covers.
 *
 * @param lot id of the lot on the chain, or "" for single items
 * @param items in the order of batch and index; no two of them adjoin
 */
public record QualityNoticeGoods(String lot, List<ItemNumberRange> items) {
    /** Most ranges of neighbouring items in one notice. */
    public static final int STRETCHES_MAX = 200;

    public QualityNoticeGoods {
        items = List.copyOf(items);
    }

    /** The goods that are also in the other ranges. */
    QualityNoticeGoods within(List<ItemNumberRange> others) {
        Map<BatchRef, BitSet> named = bits(items);
        Map<BatchRef, BitSet> known = bits(others);
        List<ItemNumberRange> both = new ArrayList<>();
        named.forEach((ref, bits) -> {
            bits.and(known.getOrDefault(ref, new BitSet()));
            for (int first = bits.nextSetBit(0); first >= 0; ) {
                int end = bits.nextClearBit(first);
                both.add(new ItemNumberRange(ref, first, end - 1));
                first = bits.nextSetBit(end);
            }
        });
        return new QualityNoticeGoods(lot, both);
    }

    private static Map<BatchRef, BitSet> bits(List<ItemNumberRange> stretches) {
        Map<BatchRef, BitSet> bits = new TreeMap<>();
        stretches.forEach(
                some -> bits.computeIfAbsent(some.ref(), ref -> new BitSet()).set(some.first(), some.last() + 1));
        return bits;
    }

    boolean isNothing() {
        return lot.isEmpty() && items.isEmpty();
    }

    /** The number of items. */
    public long count() {
        return items.stream().mapToLong(ItemNumberRange::count).sum();
    }

    ItemSet pieces() {
        return origin("").pieces();
    }

    /** The goods as the start of a trace. */
    TraceOrigin origin(String title) {
        return new TraceOrigin(title, lot, items);
    }
}
