package com.jitrace.app.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.FullSlots;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MemoryWorkSlotsTest {
    private static final int CALLERS = 40;

    @Test
    void noMoreCallersWorkAtATimeThanThereAreSlots() throws Exception {
        MemoryWorkSlots slots = new MemoryWorkSlots("tests", 3, 60_000);
        AtomicInteger working = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Callable<Integer> caller = () -> slots.work(() -> {
            most.accumulateAndGet(working.incrementAndGet(), Math::max);
            Thread.yield();
            return working.decrementAndGet();
        });
        try (ExecutorService callers = Executors.newFixedThreadPool(CALLERS)) {
            List<Callable<Integer>> all = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                all.add(caller);
            }
            for (Future<Integer> done : callers.invokeAll(all)) {
                assertThat(done.get()).isLessThan(3);
            }
        }
        assertThat(most.get()).isBetween(1, 3);
    }

    @Test
    void whoFindsNoSlotIsToldSoAndNothingIsDone() throws InterruptedException {
        MemoryWorkSlots slots = new MemoryWorkSlots("tests", 2, 10);
        AtomicInteger done = new AtomicInteger();
        try (FullSlots full = FullSlots.of(slots)) {
            assertThat(full).isNotNull();
            assertThatThrownBy(() -> slots.work(done::incrementAndGet))
                    .isInstanceOf(NoFreeSlotException.class)
                    .hasMessage("all 2 slots stayed taken for 10 ms");
            assertThat(slots.tryWork(done::incrementAndGet)).isEmpty();
        }
        assertThat(done).hasValue(0);
        assertThat(slots.tryWork(done::incrementAndGet)).contains(1);
    }

    @Test
    void workThatFailsGivesItsSlotBack() {
        MemoryWorkSlots slots = new MemoryWorkSlots("tests", 1, 10);
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> slots.work(() -> {
                        throw new IllegalStateException("broken");
                    }))
                    .hasMessage("broken");
        }
        assertThat(slots.work(() -> "done")).isEqualTo("done");
    }

    @Test
    void behindALongQueueACallerDoesNotWait() {
        MemoryWorkSlots one = new MemoryWorkSlots("tests", 1, 120_000);
        try (ExecutorService callers = Executors.newCachedThreadPool();
                MemoryWorkSlots.Slot taken = one.take()) {
            for (int i = 0; i < MemoryWorkSlots.WAITING_MAX; i++) {
                callers.execute(() -> one.work(() -> "done"));
            }
            while (one.waiting() < MemoryWorkSlots.WAITING_MAX) {
                Thread.onSpinWait();
            }
            assertThat(one.tryWork(() -> "done")).isEmpty();
        }
    }
}
