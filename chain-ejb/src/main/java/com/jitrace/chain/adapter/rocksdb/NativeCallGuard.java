package com.jitrace.chain.adapter.rocksdb;

import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.RocksDBException;

/**
 * Counts who is using a RocksDB store, so that it is closed after the last call and not used again. RocksDB's Java objects do not check this: a call
 * on a closed store ends the whole JVM.
 */
final class NativeCallGuard {
    /** A piece of work with the store. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws RocksDBException;
    }

    private final ReadWriteLock use = new ReentrantReadWriteLock();
    private boolean closed;

    /** @throws IllegalStateException if the store was closed */
    <T> T call(Work<T> work) throws RocksDBException {
        use.readLock().lock();
        try {
            if (closed) {
                throw new IllegalStateException("the node has stopped, and its state is closed");
            }
            return work.run();
        } finally {
            use.readLock().unlock();
        }
    }

    /** Releases a part of the store, unless it was closed with the store. */
    void release(Runnable part) {
        use.readLock().lock();
        try {
            if (!closed) {
                part.run();
            }
        } finally {
            use.readLock().unlock();
        }
    }

    /** Waits for the calls that are running, then closes the store. Does nothing if it is closed. */
    void close(Runnable store) {
        use.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                store.run();
            }
        } finally {
            use.writeLock().unlock();
        }
    }
}
