package com.jitrace.app.testing;

import com.jitrace.app.limit.MemoryWorkSlots;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;

/** Keeps the share of work without an owner taken until it is closed, as requests do that work in these slots. */
public final class FullSlots implements AutoCloseable {
    private static final Duration LOOK = Duration.ofMillis(2);

    private final CountDownLatch end = new CountDownLatch(1);
    private final List<Thread> workers = new ArrayList<>();

    private FullSlots() {}

    /** Returns when all slots are taken. */
    public static FullSlots of(MemoryWorkSlots slots) throws InterruptedException {
        FullSlots full = new FullSlots();
        CountDownLatch taken = new CountDownLatch(slots.share());
        for (int i = 0; i < slots.share(); i++) {
            full.workers.add(Thread.ofPlatform().daemon().start(() -> slots.work(() -> full.stay(taken))));
        }
        taken.await();
        return full;
    }

    /** The result of work that must wait for a slot. The slots are full until it waits; an error when it does not. */
    public static <T> T holdUp(MemoryWorkSlots slots, Callable<T> work) throws Exception {
        FutureTask<T> task = new FutureTask<>(work);
        boolean waited = false;
        try (FullSlots full = of(slots)) {
            Thread worker = Thread.ofPlatform().daemon().start(task);
            while (full.isFull() && !waited && !worker.join(LOOK)) {
                waited = slots.waiting() > 0;
            }
        }
        T result = task.get();
        if (!waited) {
            throw new AssertionError("it worked without a slot: " + result);
        }
        return result;
    }

    private boolean isFull() {
        return end.getCount() > 0;
    }

    private boolean stay(CountDownLatch taken) {
        taken.countDown();
        try {
            end.await();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() throws InterruptedException {
        end.countDown();
        for (Thread worker : workers) {
            worker.join();
        }
    }
}
