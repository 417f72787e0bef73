package com.jitrace.chain.adapter.rocksdb;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A bounded cache of decoded values of the newest state. A reader that was overtaken by a commit must not store the older value, so each read
 * compares the version at its start with the present one. Thread-safe.
 */
final class StateValueCache<K, V> {
    private final Map<K, V> entries;
    private long version;

    StateValueCache(int entriesMax) {
        this.entries = new LinkedHashMap<>(64, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > entriesMax;
            }
        };
    }

    /** Returns the cached value or reads it from the store. An absent value is not cached. */
    Optional<V> get(K key, Function<K, Optional<V>> below) {
        long begun;
        synchronized (this) {
            V known = entries.get(key);
            if (known != null) {
                return Optional.of(known);
            }
            begun = version;
        }
        Optional<V> read = below.apply(key);
        read.ifPresent(value -> keep(key, value, begun));
        return read;
    }

    private synchronized void keep(K key, V value, long begun) {
        if (version == begun) {
            entries.put(key, value);
        }
    }

    /** Call this after the store has written these changes. */
    synchronized void written(Map<K, V> changes) {
        version++;
        entries.putAll(changes);
    }

    synchronized void clear() {
        version++;
        entries.clear();
    }
}
