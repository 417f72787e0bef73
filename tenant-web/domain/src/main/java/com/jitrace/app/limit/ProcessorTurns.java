package com.jitrace.app.limit;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Leaves half of the processors to requests while several tenants are at work. Long computations then take short turns on the other
 * half, and each {@link SlotOwner} keeps at least one running. A tenant that is alone on the node never waits.
 */
public final class ProcessorTurns {
    public static final ProcessorTurns OF_NODE =
            new ProcessorTurns(Runtime.getRuntime().availableProcessors(), System::nanoTime);

    /** Work that ends sooner takes no turn. */
    static final Duration TURN = Duration.ofMillis(100);

    /** How long after its last request a tenant counts as being at work. */
    static final Duration ACTIVE_FOR = Duration.ofSeconds(10);

    /** A turn can last, as in one long transaction. The others then go on for a turn of their own, so that they keep their leases. */
    private static final long WAIT_MILLIS_MAX = 3_000;

    private record Request(String tenant, long at) {}

    private final ThreadLocal<@Nullable Computation> current = new ThreadLocal<>();
    private final Map<String, String> tenantsOfOwners = new ConcurrentHashMap<>();
    private final MemoryWorkSlots slots;
    private final LongSupplier ticker;
    private Optional<Request> latest = Optional.empty();
    private Optional<Request> latestOfAnother = Optional.empty();

    /** @param ticker like {@link System#nanoTime} */
    ProcessorTurns(int processors, LongSupplier ticker) {
        this.slots = new MemoryWorkSlots(
                "processors for long work",
                Math.max(1, processors / 2),
                processors,
                Integer.MAX_VALUE,
                WAIT_MILLIS_MAX);
        this.ticker = ticker;
    }

    /** Work of one thread that calls {@link #pause} now and then. */
    public final class Computation implements AutoCloseable {
        private final @Nullable Computation outer = current.get();
        private long turnBegan = ticker.getAsLong();
        private Optional<MemoryWorkSlots.Taken> turn = Optional.empty();

        private Computation() {
            current.set(this);
        }

        private void pause() {
            if (ticker.getAsLong() - turnBegan >= TURN.toNanos()) {
                endTurn();
                turn = isAnotherTenantActive() ? slots.tryTake() : Optional.empty();
                turnBegan = ticker.getAsLong();
            }
        }

        private void endTurn() {
            turn.ifPresent(MemoryWorkSlots.Slot::close);
        }

        @Override
        public void close() {
            endTurn();
            current.set(outer);
        }
    }

    /** Do not use it for work that mostly waits for another server, which would hold its turn meanwhile. */
    public Computation begin() {
        return new Computation();
    }

    /** Waits for the next turn if this one is over. It is cheap, and does nothing outside a computation. Call it outside transactions. */
    public void pause() {
        Computation computation = current.get();
        if (computation != null) {
            computation.pause();
        }
    }

    /** Counts this owner as a part of that tenant, so that neither slows down for the other. */
    public void noteTenant(String owner, String tenant) {
        tenantsOfOwners.put(owner, tenant);
    }

    public synchronized void noteRequest(String owner) {
        String tenant = tenantsOfOwners.getOrDefault(owner, owner);
        if (latest.filter(last -> !last.tenant().equals(tenant)).isPresent()) {
            latestOfAnother = latest;
        }
        latest = Optional.of(new Request(tenant, ticker.getAsLong()));
    }

    private synchronized boolean isAnotherTenantActive() {
        String tenant = tenantsOfOwners.getOrDefault(SlotOwner.current(), SlotOwner.current());
        return latest.filter(last -> !last.tenant().equals(tenant))
                .or(() -> latestOfAnother)
                .filter(last -> ticker.getAsLong() - last.at() < ACTIVE_FOR.toNanos())
                .isPresent();
    }

    MemoryWorkSlots slots() {
        return slots;
    }
}
