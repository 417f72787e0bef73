package com.jitrace.app.organisation.tenancy;

import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A small value of the control database that public pages need at each request. One request reads it again after {@link #AGE_MAX}; while the
 * database fails, the last value is used, so that pages can still say that a check is not possible.
 */
public final class CachedControlDatabaseValue<T> {
    public static final Duration AGE_MAX = Duration.ofSeconds(10);
    private static final Logger LOG = Logger.getLogger(CachedControlDatabaseValue.class.getName());

    private final ReentrantLock reading = new ReentrantLock();
    private final Databases databases;
    private final Clock clock;
    private final Supplier<T> query;
    private volatile T value;
    private volatile long readAt;

    /** @param fallback used if the first reading fails */
    public CachedControlDatabaseValue(Databases databases, Clock clock, T fallback, Supplier<T> query) {
        this.databases = databases;
        this.clock = clock;
        this.value = fallback;
        this.query = query;
    }

    /** Call it outside transactions. Only the first reading makes other callers wait. */
    public T get() {
        if (isOld() && (readAt == 0 || !reading.isLocked())) {
            read(false);
        }
        return value;
    }

    /** Call it after a change was committed. */
    public void refresh() {
        read(true);
    }

    private boolean isOld() {
        return Math.abs(clock.millis() - readAt) >= AGE_MAX.toMillis();
    }

    private void read(boolean changed) {
        reading.lock();
        try {
            if (changed || isOld()) {
                value = databases.readOnlyControl(query);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "settings of public pages could not be read; the last ones are used", e);
        } finally {
            readAt = clock.millis();
            reading.unlock();
        }
    }
}
