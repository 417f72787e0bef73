package com.jitrace.app.goods.supplied;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ItemReference;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Items of one batch, and the batch of a customer whose items stand in for them in the same order. A bit is an item's index in its batch.
 *
 * @param takenBack the stand-ins whose pairs have ended
 */
public record StandInItemMapping(BatchRef ref, IndexRanges items, BatchRef standInRef, BitSet takenBack) {

    /** The index of each stand-in's original. */
    public int[] originals() {
        return items.ranges().stream()
                .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                .toArray();
    }

    public IndexSpan span() {
        return new IndexSpan(items.ranges().getFirst().first(), items.last());
    }

    /** The stand-ins of those pairs that have not ended. */
    public BitSet standInsOf(IntPredicate original) {
        int[] originals = originals();
        BitSet found = new BitSet();
        IntStream.range(0, originals.length)
                .filter(standIn -> original.test(originals[standIn]))
                .forEach(found::set);
        found.andNot(takenBack);
        return found;
    }

    public BitSet originalsOf(BitSet standIns) {
        int[] originals = originals();
        BitSet found = new BitSet();
        standIns.stream().forEach(standIn -> found.set(originals[standIn]));
        return found;
    }

    /** The originals of those pairs that have not ended. */
    public BitSet supplied() {
        return originalsOf(standInsOf(any -> true));
    }

    /** Empty for other items, and once the pair has ended. */
    Optional<ItemReference> standInOf(int original) {
        int before = 0;
        for (IndexRanges.Range range : items.ranges()) {
            if (range.first() <= original && original <= range.last()) {
                return Optional.of(new ItemReference(standInRef.value(), before + original - range.first()))
                        .filter(standIn -> !takenBack.get(standIn.index()));
            }
            before += range.count();
        }
        return Optional.empty();
    }
}
