package com.jitrace.app.limit;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Slots for one kind of work that takes much memory. Their number bounds the memory that all requests together take for it. Callers get slots
 * in the order in which they ask. Ask outside a transaction, because a waiting caller would keep its database connection from others.
 */
public final class MemoryWorkSlots {
    /** Each one that waits holds one of the server's 200 threads, which other requests need too. */
    static final int WAITING_MAX = 64;

    private static final Map<String, MemoryWorkSlots> KNOWN = new ConcurrentHashMap<>();

    private final String kind;
    private final int count;
    private final long waitMillisMax;
    private final Semaphore free;

    /**
     * @param kind the kind of work, as monitoring names it
     * @param count how many callers work at the same time
     * @param waitMillisMax how long a caller waits for a slot
     */
    public MemoryWorkSlots(String kind, int count, long waitMillisMax) {
        if (count < 1 || waitMillisMax < 0) {
            throw new IllegalArgumentException(count + " slots and a wait of " + waitMillisMax + " ms");
        }
        this.count = count;
        this.waitMillisMax = waitMillisMax;
        this.free = new Semaphore(count, true);
        this.kind = kind;
        KNOWN.put(kind, this);
    }

    /** Does the work in a slot. Throws {@link NoFreeSlotException} when none becomes free in time. */
    public <T> T work(Supplier<T> work) {
        try (Slot slot = take()) {
            return work.get();
        }
    }

    /** A slot that is taken; close it once. */
    public interface Slot extends AutoCloseable {
        @Override
        void close();
    }

    /** For work that throws checked exceptions. Throws {@link NoFreeSlotException} when no slot becomes free in time. */
    public Slot take() {
        return take(1);
    }

    /** Takes several slots, all or none. */
    Slot take(int slots) {
        if (!areTaken(slots)) {
            throw new NoFreeSlotException(count, waitMillisMax);
        }
        return () -> free.release(slots);
    }

    /** The same without a limit for the wait; throws {@link NoFreeSlotException} only when the thread is interrupted. */
    Slot await(int slots) {
        try {
            free.acquire(slots);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoFreeSlotException(count, waitMillisMax);
        }
        return () -> free.release(slots);
    }

    /** The same for callers that have an answer of their own for a busy server: empty when no slot becomes free in time. */
    public <T> Optional<T> tryWork(Supplier<T> work) {
        if (!areTaken(1)) {
            return Optional.empty();
        }
        try {
            return Optional.of(work.get());
        } finally {
            free.release();
        }
    }

    /** The slots of each kind of work that was asked for since the start. */
    public static Collection<MemoryWorkSlots> known() {
        return List.copyOf(KNOWN.values());
    }

    public String kind() {
        return kind;
    }

    /** How many callers work now. */
    public int taken() {
        return count - free.availablePermits();
    }

    /** How many callers can work at the same time. */
    public int count() {
        return count;
    }

    /** How many callers wait for a slot now. */
    public int waiting() {
        return free.getQueueLength();
    }

    private boolean areTaken(int slots) {
        try {
            return free.getQueueLength() < WAITING_MAX && free.tryAcquire(slots, waitMillisMax, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
