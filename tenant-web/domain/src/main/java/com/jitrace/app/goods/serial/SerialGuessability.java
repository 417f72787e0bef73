package com.jitrace.app.goods.serial;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Estimates whether a list of serials can be guessed. It sees counters and short numbers, but not a weak generator. */
public final class SerialGuessability {
    /** One guess in 2^32 may hit. */
    private static final int SPARE_BITS_MIN = 32;

    private static final int COUNTER_CHARACTERS = 2;
    private static final int NEIGHBOURS_PERCENT_MAX = 5;

    private final List<BitSet> seenByPosition = new ArrayList<>();
    private int shortest = Integer.MAX_VALUE;
    private long count;
    private long neighbours;
    private String previous = "";

    public void add(String text) {
        shortest = Math.min(shortest, text.length());
        for (int at = 0; at < shortest; at++) {
            if (at == seenByPosition.size()) {
                seenByPosition.add(new BitSet());
            }
            seenByPosition.get(at).set(text.charAt(at));
        }
        if (!text.equals(previous) && text.regionMatches(0, previous, 0, text.length() - COUNTER_CHARACTERS)) {
            neighbours++;
        }
        previous = text;
        count++;
    }

    /** @param earlier the product's random serials so far, which a guess can hit too */
    public boolean looksRandom(long earlier) {
        List<BitSet> varying = seenByPosition.stream()
                .limit(shortest)
                .filter(seen -> count == 1 || seen.cardinality() > 1)
                .toList();
        BitSet all = new BitSet();
        varying.forEach(all::or);
        int alphabet = Math.max(all.cardinality(), sizeIfUsed(all, '0', '9') + letters(all, 'A') + letters(all, 'a'));
        // a short list cannot show the whole alphabet at each position
        double bits = varying.stream()
                .mapToInt(BitSet::cardinality)
                .mapToDouble(
                        seen -> bits(count < 4L * alphabet && 2L * seen >= Math.min(count, alphabet) ? alphabet : seen))
                .sum();
        return neighbours * 100 <= count * NEIGHBOURS_PERCENT_MAX && bits >= SPARE_BITS_MIN + bits(count + earlier);
    }

    /** Hex digits end at F. */
    private static int letters(BitSet used, char first) {
        return sizeIfUsed(used, first, first + 5) + sizeIfUsed(used, first + 6, first + 25);
    }

    private static int sizeIfUsed(BitSet used, int first, int last) {
        return used.get(first, last + 1).isEmpty() ? 0 : last - first + 1;
    }

    private static double bits(long values) {
        return Math.log((double) values) / Math.log(2);
    }
}
