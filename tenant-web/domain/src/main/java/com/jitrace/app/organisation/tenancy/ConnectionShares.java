package com.jitrace.app.organisation.tenancy;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.limit.SlotOwner;
import java.sql.Connection;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the requests and background work of one organisation, or the visitors' scans, from taking all 48 connections to a database server. The
 * outbox and the projection work for no {@link SlotOwner}, so they need no slot, and get the connections that the slots leave.
 */
final class ConnectionShares {
    static final int SHARE = 40;
    private static final int SPARE = 4;

    /** As long as the pool itself lets a caller wait. */
    private static final long WAIT_MILLIS_MAX = 10_000;

    @FunctionalInterface
    interface Lender {
        Connection lend() throws NoConnectionException;
    }

    private record Loan(Thread borrower, MemoryWorkSlots.Slot slot) {}

    private final MemoryWorkSlots slots;
    private final IdentityHashMap<Connection, Loan> loans = new IdentityHashMap<>();

    ConnectionShares(int server) {
        slots = new MemoryWorkSlots(
                "connections to database server " + server, SHARE, SPARE, Integer.MAX_VALUE, WAIT_MILLIS_MAX);
    }

    /**
     * Lends within the share of this thread's owner, also if another thread does the waiting. A thread's second connection needs no slot, because
     * threads that each hold one would otherwise wait for each other.
     */
    Lender forThisThread(Lender pool) {
        String owner = SlotOwner.current();
        Thread borrower = Thread.currentThread();
        return owner.equals(SlotOwner.NOBODY) || hasLoan() ? pool : () -> lend(pool, new Loan(borrower, take(owner)));
    }

    /** The next connection takes over the slot of this one, if it has one. */
    Lender inPlaceOf(Connection connection, Lender pool) {
        return () -> {
            Loan loan = remove(connection);
            return loan == null ? pool.lend() : lend(pool, loan);
        };
    }

    private Connection lend(Lender pool, Loan loan) throws NoConnectionException {
        try {
            Connection connection = pool.lend();
            synchronized (loans) {
                loans.put(connection, loan);
            }
            return connection;
        } catch (NoConnectionException | RuntimeException e) {
            loan.slot().close();
            throw e;
        }
    }

    private MemoryWorkSlots.Slot take(String owner) throws NoConnectionException {
        try (SlotOwner.Scope scope = SlotOwner.enter(owner)) {
            return slots.take();
        } catch (NoFreeSlotException e) {
            throw new NoConnectionException(owner + " got no connection in time", e);
        }
    }

    private boolean hasLoan() {
        synchronized (loans) {
            return loans.values().stream().anyMatch(loan -> loan.borrower().equals(Thread.currentThread()));
        }
    }

    /** Frees the connection's slot, if it has one. */
    void end(Connection connection) {
        Loan loan = remove(connection);
        if (loan != null) {
            loan.slot().close();
        }
    }

    private @Nullable Loan remove(Connection connection) {
        synchronized (loans) {
            return loans.remove(connection);
        }
    }
}
