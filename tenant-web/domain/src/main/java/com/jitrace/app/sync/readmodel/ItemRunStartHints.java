package com.jitrace.app.sync.readmodel;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.identifier.BatchRef;
import java.util.BitSet;
import java.util.OptionalInt;

/**
 * Where runs were last seen to begin, in any organisation. A seller and its brand have the same runs, so what the check of a sale has found serves
 * both projections. These are hints: the reader sees from its rows whether one was right.
 */
public final class ItemRunStartHints {
    /** An outdated hint costs at most so many needless rows. */
    private static final int DISTANCE_ITEMS_MAX = 256;

    private static final int PAGE_ITEMS = 16_384;

    /** About 5 MB. */
    private static final int PAGES_MAX = 2_048;

    private record PageKey(BatchRef ref, int number) {}

    private final Cache<PageKey, BitSet> pages =
            Caffeine.newBuilder().maximumSize(PAGES_MAX).executor(Runnable::run).build();

    /** The nearest one at or before this item. */
    public OptionalInt upTo(BatchRef ref, int index) {
        BitSet page = page(ref, index);
        synchronized (page) {
            int place = index % PAGE_ITEMS;
            int start = page.previousSetBit(place);
            return start < 0 || place - start > DISTANCE_ITEMS_MAX
                    ? OptionalInt.empty()
                    : OptionalInt.of(index - place + start);
        }
    }

    public void note(BatchRef ref, int index, boolean begins) {
        BitSet page = page(ref, index);
        synchronized (page) {
            page.set(index % PAGE_ITEMS, begins);
        }
    }

    private BitSet page(BatchRef ref, int index) {
        return pages.get(new PageKey(ref, index / PAGE_ITEMS), missing -> new BitSet());
    }
}
