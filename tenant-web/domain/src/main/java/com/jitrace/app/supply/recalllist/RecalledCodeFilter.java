package com.jitrace.app.supply.recalllist;

import com.jitrace.app.goods.code.Code;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;

/** A set of codes that answers "is this one in it?" and cannot be read back: Rice-coded gaps between the sorted beginnings of their hashes. */
final class RecalledCodeFilter {
    /** A code outside the set matches with a probability of at most 2^-24. */
    private static final int REMAINDER_BITS = 24;

    private final int count;
    private final int hashBits;
    private final byte[] bytes;
    private final String sha256;

    /** @param hashes from {@link #hash} */
    RecalledCodeFilter(long[] hashes) {
        count = hashes.length;
        hashBits = REMAINDER_BITS + Integer.SIZE - Integer.numberOfLeadingZeros(count);
        bytes = encode(Arrays.stream(hashes)
                .map(hash -> hash >>> (Long.SIZE - hashBits))
                .sorted()
                .toArray());
        sha256 = Hash.over(bytes).hex();
    }

    static long hash(Code code) {
        return hash(code.value());
    }

    /** @param printed a code, or the name of an adopted serial */
    static long hash(String printed) {
        byte[] tagged = ("jitrace/v1/recalled\n" + printed).getBytes(StandardCharsets.US_ASCII);
        return HexFormat.fromHexDigitsToLong(Hash.over(tagged).hex(), 0, 2 * Long.BYTES);
    }

    private static byte[] encode(long[] ascending) {
        BitSet bits = new BitSet();
        int length = 0;
        long previous = 0;
        for (long value : ascending) {
            long gap = value - previous;
            int quotient = (int) (gap >>> REMAINDER_BITS);
            bits.set(length, length + quotient);
            length += quotient + 1;
            for (int bit = REMAINDER_BITS - 1; bit >= 0; bit--) {
                bits.set(length++, ((gap >>> bit) & 1) == 1);
            }
            previous = value;
        }
        return Arrays.copyOf(bits.toByteArray(), Math.ceilDiv(length, Byte.SIZE));
    }

    byte[] bytes() {
        return bytes.clone();
    }

    int size() {
        return bytes.length;
    }

    /** What a signed list says of it. */
    CanonicalJson json() {
        return CanonicalJson.EMPTY.with("count", count).with("bits", hashBits).with("sha256", sha256);
    }
}
