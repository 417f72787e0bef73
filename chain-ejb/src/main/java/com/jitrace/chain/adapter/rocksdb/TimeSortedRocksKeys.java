package com.jitrace.chain.adapter.rocksdb;

import java.nio.ByteBuffer;
import java.util.function.LongFunction;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Keys of one letter that are sorted by a time. It remembers before which time there are none, so that a block neither looks for them in vain nor
 * walks over the ones that earlier blocks deleted. Not thread-safe.
 */
final class TimeSortedRocksKeys {
    @FunctionalInterface
    interface Removal {
        void remove(byte[] key, byte[] value) throws RocksDBException;
    }

    private final LongFunction<byte[]> firstKeyAt;
    private long earliest;

    TimeSortedRocksKeys(LongFunction<byte[]> firstKeyAt) {
        this.firstKeyAt = firstKeyAt;
    }

    /** Call this for each key that is stored. */
    void added(long time) {
        earliest = Math.min(earliest, time);
    }

    /** Hands over each key before this time. The caller deletes them, or does not use the store any more. */
    void before(RocksDB db, long time, Removal removal) throws RocksDBException {
        if (time <= earliest) {
            return;
        }
        try (Slice bound = new Slice(firstKeyAt.apply(Long.MAX_VALUE));
                ReadOptions range = new ReadOptions().setIterateUpperBound(bound);
                RocksIterator keys = db.newIterator(range)) {
            for (keys.seek(firstKeyAt.apply(earliest)); keys.isValid() && timeOf(keys) < time; keys.next()) {
                removal.remove(keys.key(), keys.value());
            }
            keys.status();
            earliest = keys.isValid() ? timeOf(keys) : Long.MAX_VALUE;
        }
    }

    private static long timeOf(RocksIterator keys) {
        return ByteBuffer.wrap(keys.key()).getLong(1);
    }
}
