package com.jitrace.app.organisation.tenancy;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.limit.SlotOwner;
import java.sql.Connection;
import java.util.IdentityHashMap;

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

    /** A thread's second connection needs no slot, because threads that each hold one would otherwise wait for each other. */
    Connection borrow(Lender pool) throws NoConnectionException {
        if (SlotOwner.current().equals(SlotOwner.NOBODY) || hasLoan()) {
            return pool.lend();
        }
        MemoryWorkSlots.Slot slot = take();
        try {
            Connection connection = pool.lend();
            synchronized (loans) {
                loans.put(connection, new Loan(Thread.currentThread(), slot));
            }
            return connection;
        } catch (NoConnectionException | RuntimeException e) {
            slot.close();
            throw e;
        }
    }

    private MemoryWorkSlots.Slot take() throws NoConnectionException {
        try {
            return slots.take();
        } catch (NoFreeSlotException e) {
            throw new NoConnectionException(SlotOwner.current() + " got no connection in time", e);
        }
    }

    private boolean hasLoan() {
        synchronized (loans) {
            return loans.values().stream().anyMatch(loan -> loan.borrower().equals(Thread.currentThread()));
        }
    }

    /** Frees the connection's slot, if it has one. */
    void end(Connection connection) {
        Loan loan;
        synchronized (loans) {
            loan = loans.remove(connection);
        }
        if (loan != null) {
            loan.slot().close();
        }
    }
}
