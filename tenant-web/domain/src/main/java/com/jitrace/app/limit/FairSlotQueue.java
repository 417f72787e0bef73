package com.jitrace.app.limit;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A semaphore that is fair between owners. The owner that holds least goes next, equal ones take turns, and the callers of one owner keep their
 * order. The spare slots are only for an owner that holds none.
 */
final class FairSlotQueue {
    /** An owner may have so many callers waiting, even if others have filled the queue. */
    private static final int WAITING_OF_OWNER_MIN = 4;

    private static final Comparator<Share> NEXT_FIRST =
            Comparator.<Share>comparingInt(share -> share.held).thenComparingLong(share -> share.place);

    /** What one owner holds and waits for. */
    private static final class Share {
        private final Deque<Waiter> waiters = new ArrayDeque<>();
        private int held;
        private long place;
    }

    private final class Waiter {
        private final Condition served = lock.newCondition();
        private final int slots;
        private boolean isServed;

        Waiter(int slots) {
            this.slots = slots;
        }
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Share> shares = new HashMap<>();
    private final int spare;
    private int free;
    private int waiting;
    private long places;

    /** @param count includes the spare ones */
    FairSlotQueue(int count, int spare) {
        this.free = count;
        this.spare = spare;
    }

    /** Takes all of these slots, or none if the time runs out or the queue has {@code waitingMax} callers. */
    boolean take(String owner, int slots, long waitNanosMax, int waitingMax) throws InterruptedException {
        lock.lock();
        try {
            Share share = shares.computeIfAbsent(owner, first -> new Share());
            if (waiting >= waitingMax && share.waiters.size() >= WAITING_OF_OWNER_MIN) {
                return false;
            } else if (share.waiters.isEmpty()) {
                share.place = ++places;
            }
            Waiter waiter = new Waiter(slots);
            share.waiters.add(waiter);
            waiting++;
            serve();
            return await(owner, share, waiter, waitNanosMax);
        } finally {
            lock.unlock();
        }
    }

    private boolean await(String owner, Share share, Waiter waiter, long nanosMax) throws InterruptedException {
        try {
            long nanosLeft = nanosMax;
            while (!waiter.isServed && nanosLeft > 0) {
                nanosLeft = waiter.served.awaitNanos(nanosLeft);
            }
            return waiter.isServed;
        } catch (InterruptedException e) {
            if (waiter.isServed) {
                giveBack(owner, waiter.slots);
            }
            throw e;
        } finally {
            if (!waiter.isServed) {
                share.waiters.remove(waiter);
                waiting--;
                forgetIfIdle(owner, share);
                serve();
            }
        }
    }

    void giveBack(String owner, int slots) {
        lock.lock();
        try {
            Share share = Objects.requireNonNull(shares.get(owner));
            share.held -= slots;
            share.place = ++places;
            free += slots;
            forgetIfIdle(owner, share);
            serve();
        } finally {
            lock.unlock();
        }
    }

    private void forgetIfIdle(String owner, Share share) {
        if (share.held == 0 && share.waiters.isEmpty()) {
            shares.remove(owner);
        }
    }

    private void serve() {
        boolean served = true;
        while (served && waiting > 0) {
            served = serveNext();
        }
    }

    /** Only callers that fit into the spare slots overtake one that needs more than is free, which would otherwise wait for ever. */
    private boolean serveNext() {
        List<Share> inTurn = shares.values().stream()
                .filter(share -> !share.waiters.isEmpty())
                .sorted(NEXT_FIRST)
                .toList();
        boolean overtakes = false;
        for (Share share : inTurn) {
            Waiter waiter = share.waiters.getFirst();
            boolean fits = waiter.slots <= (share.held == 0 ? free : free - spare);
            if (fits && (!overtakes || (share.held == 0 && waiter.slots <= spare))) {
                share.waiters.removeFirst();
                waiting--;
                share.held += waiter.slots;
                free -= waiter.slots;
                waiter.isServed = true;
                waiter.served.signal();
                return true;
            }
            overtakes = true;
        }
        return false;
    }

    int free() {
        lock.lock();
        try {
            return free;
        } finally {
            lock.unlock();
        }
    }

    int waiting() {
        lock.lock();
        try {
            return waiting;
        } finally {
            lock.unlock();
        }
    }
}
