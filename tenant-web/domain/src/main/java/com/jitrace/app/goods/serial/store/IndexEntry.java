package com.jitrace.app.goods.serial.store;

import java.nio.ByteBuffer;

/** The hash of a serial in two numbers, and its item. Entries sort as the database sorts their hashes. */
public record IndexEntry(long high, int low, int item) implements Comparable<IndexEntry> {
    public static IndexEntry of(byte[] hash, int item) {
        ByteBuffer bytes = ByteBuffer.wrap(hash);
        return new IndexEntry(bytes.getLong(), bytes.getInt(), item);
    }

    byte[] hash() {
        return ByteBuffer.allocate(SerialSecret.HASH_BYTES)
                .putLong(high)
                .putInt(low)
                .array();
    }

    boolean hasHashOf(IndexEntry other) {
        return high == other.high && low == other.low;
    }

    @Override
    public int compareTo(IndexEntry other) {
        if (high != other.high) {
            return Long.compareUnsigned(high, other.high);
        }
        return low == other.low ? Integer.compare(item, other.item) : Integer.compareUnsigned(low, other.low);
    }
}
