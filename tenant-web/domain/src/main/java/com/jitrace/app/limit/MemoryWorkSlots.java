package com.jitrace.app.limit;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Slots for one kind of work that takes much memory. Their number bounds the memory that all requests together take for it. No {@link SlotOwner}
 * can hold them all, and the one that holds least is served first. Ask outside a transaction, because a waiting caller would keep its database
 * connection from others.
 */
public final class MemoryWorkSlots {
    /** Each one that waits holds one of the server's 200 threads, which other requests need too. */
    static final int WAITING_MAX = 64;

    private static final Map<String, MemoryWorkSlots> KNOWN = new ConcurrentHashMap<>();

    private final String kind;
    private final int share;
    private final int spare;
    private final int waitingMax;
    private final long waitMillisMax;
    private final FairSlotQueue queue;

    /**
     * @param kind the kind of work, as monitoring names it
     * @param share how many callers work at the same time; one further slot is for an owner that holds none
     * @param waitMillisMax how long a caller waits for a slot
     */
    public MemoryWorkSlots(String kind, int share, long waitMillisMax) {
        this(kind, share, 1, WAITING_MAX, waitMillisMax);
    }

    /**
     * @param spare further slots, for owners that hold none
     * @param waitingMax behind so many callers, an owner that has several of them is refused at once
     */
    public MemoryWorkSlots(String kind, int share, int spare, int waitingMax, long waitMillisMax) {
        if (share < 1 || spare < 0 || waitMillisMax < 0) {
            throw new IllegalArgumentException(
                    share + " slots, " + spare + " spare ones and a wait of " + waitMillisMax + " ms");
        }
        this.share = share;
        this.spare = spare;
        this.waitingMax = waitingMax;
        this.waitMillisMax = waitMillisMax;
        this.queue = new FairSlotQueue(share + spare, spare);
        this.kind = kind;
        KNOWN.put(kind, this);
    }

    /** Does the work in a slot. Throws {@link NoFreeSlotException} when none becomes free in time. */
    public <T> T work(Supplier<T> work) {
        try (Slot slot = take()) {
            return work.get();
        }
    }

    /** A slot that is taken. Closing it again does nothing. */
    public interface Slot extends AutoCloseable {
        @Override
        void close();
    }

    /** Several slots that were taken together. Not thread-safe. */
    final class Taken implements Slot {
        private final String owner;
        private int slots;

        private Taken(String owner, int slots) {
            this.owner = owner;
            this.slots = slots;
        }

        void keepAtMost(int kept) {
            if (kept < slots) {
                queue.giveBack(owner, slots - kept);
                slots = kept;
            }
        }

        @Override
        public void close() {
            keepAtMost(0);
        }
    }

    /** For work that throws checked exceptions. Throws {@link NoFreeSlotException} when no slot becomes free in time. */
    public Slot take() {
        return take(1);
    }

    /** Takes several slots, all or none. */
    Taken take(int slots) {
        return tryTake(slots, waitMillisMax, waitingMax).orElseThrow(this::noFreeSlot);
    }

    /** Empty when no slot becomes free in time. */
    Optional<Taken> tryTake() {
        return tryTake(1, waitMillisMax, waitingMax);
    }

    /** The same without a limit for the wait; throws {@link NoFreeSlotException} only when the thread is interrupted. */
    Taken await(int slots) {
        return tryTake(slots, Long.MAX_VALUE, Integer.MAX_VALUE).orElseThrow(this::noFreeSlot);
    }

    /** The same for callers that have an answer of their own for a busy server: empty when no slot becomes free in time. */
    public <T> Optional<T> tryWork(Supplier<T> work) {
        return tryTake().map(slot -> {
            try (slot) {
                return work.get();
            }
        });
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
        return count() - queue.free();
    }

    /** How many callers can work at the same time. */
    public int count() {
        return share + spare;
    }

    /** How many of them can have the same owner. */
    public int share() {
        return share;
    }

    /** How many callers wait for a slot now. */
    public int waiting() {
        return queue.waiting();
    }

    private Optional<Taken> tryTake(int slots, long millisMax, int callersMax) {
        String owner = SlotOwner.current();
        try {
            return queue.take(owner, slots, TimeUnit.MILLISECONDS.toNanos(millisMax), callersMax)
                    ? Optional.of(new Taken(owner, slots))
                    : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private NoFreeSlotException noFreeSlot() {
        return new NoFreeSlotException(share, waitMillisMax);
    }
}
