package com.jitrace.app.goods.serial.store;

import java.nio.ByteBuffer;

/** The hash of a serial in two numbers, and its item. Entries sort as the database sorts their hashes. */
public record SerialIndexEntry(long high, int low, int item) implements Comparable<SerialIndexEntry> {
    public static SerialIndexEntry of(byte[] hash, int item) {
        ByteBuffer bytes = ByteBuffer.wrap(hash);
        return new SerialIndexEntry(bytes.getLong(), bytes.getInt(), item);
    }

    byte[] hash() {
        return ByteBuffer.allocate(SerialCipher.HASH_BYTES)
                .putLong(high)
                .putInt(low)
                .array();
    }

    boolean hasHashOf(SerialIndexEntry other) {
        return high == other.high && low == other.low;
    }

    @Override
    public int compareTo(SerialIndexEntry other) {
        if (high != other.high) {
            return Long.compareUnsigned(high, other.high);
        }
        return low == other.low ? Integer.compare(item, other.item) : Integer.compareUnsigned(low, other.low);
    }
}
