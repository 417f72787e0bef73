package com.jitrace.app.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class SlotSharesTest {
    private static final long LONG_MILLIS = 60_000;

    private final List<String> served = new CopyOnWriteArrayList<>();

    @Test
    void anOwnerAtItsShareLeavesASlotToAnother() {
        MemoryWorkSlots slots = new MemoryWorkSlots("tests", 2, 0);
        take(slots, "busy", 1);
        take(slots, "busy", 1);

        assertThatThrownBy(() -> take(slots, "busy", 1)).isInstanceOf(NoFreeSlotException.class);
        take(slots, "other", 1);
        assertThatThrownBy(() -> take(slots, "third", 1)).isInstanceOf(NoFreeSlotException.class);
    }

    @Test
    void ownersTakeTurnsHoweverManyCallersEachHas() {
        MemoryWorkSlots slots = new MemoryWorkSlots("tests", 1, 0, MemoryWorkSlots.WAITING_MAX, LONG_MILLIS);
        try (ExecutorService callers = Executors.newCachedThreadPool();
                MemoryWorkSlots.Slot first = take(slots, "a", 1)) {
            List.of("a", "a", "a", "b", "b", "c").forEach(owner -> queue(callers, slots, owner, 1));
        }

        assertThat(served).containsExactly("b", "c", "a", "b", "a", "a");
    }

    @Test
    void aQueueThatOneOwnerHasFilledStillTakesAnother() {
        MemoryWorkSlots slots = new MemoryWorkSlots("tests", 1, 0, 8, LONG_MILLIS);
        try (ExecutorService callers = Executors.newCachedThreadPool();
                MemoryWorkSlots.Slot first = take(slots, "busy", 1)) {
            Collections.nCopies(8, "busy").forEach(owner -> queue(callers, slots, owner, 1));
            assertThatThrownBy(() -> take(slots, "busy", 1)).isInstanceOf(NoFreeSlotException.class);
            queue(callers, slots, "other", 1);
        }

        assertThat(served).hasSize(9).startsWith("other");
    }

    @Test
    void onlyASmallNeedOvertakesALargeOneThatWaits() {
        MemoryWorkSlots memory = new MemoryWorkSlots("tests", 90, 10, MemoryWorkSlots.WAITING_MAX, LONG_MILLIS);
        try (ExecutorService callers = Executors.newCachedThreadPool();
                MemoryWorkSlots.Slot first = take(memory, "busy", 60)) {
            queue(callers, memory, "large", 100);
            queue(callers, memory, "middle", 30);
            take(memory, "small", 10).close();
            assertThat(served).isEmpty();
        }

        assertThat(served).containsExactly("large", "middle");
    }

    @Test
    void whatAReservationDoesNotNeedGoesToTheNextCaller() {
        MemoryWorkSlots memory = new MemoryWorkSlots("tests", 90, 10, MemoryWorkSlots.WAITING_MAX, 0);
        MemoryWorkSlots.Taken table = take(memory, "one", 100);
        table.keepAtMost(20);
        take(memory, "other", 80);
        table.close();
        table.close();

        assertThat(memory.taken()).isEqualTo(80);
    }

    @Test
    void anOwnerIsChangedOnlyUntilItsScopeEnds() {
        try (SlotOwner.Scope request = SlotOwner.enter(SlotOwner.NOBODY)) {
            SlotOwner.change("brand");
            assertThat(SlotOwner.current()).isEqualTo("brand");
        }
        SlotOwner.change("other");

        assertThat(SlotOwner.current()).isEqualTo(SlotOwner.NOBODY);
    }

    private static MemoryWorkSlots.Taken take(MemoryWorkSlots slots, String owner, int count) {
        try (SlotOwner.Scope scope = SlotOwner.enter(owner)) {
            return slots.take(count);
        }
    }

    /** Returns when the caller waits. */
    private void queue(ExecutorService callers, MemoryWorkSlots slots, String owner, int count) {
        int before = slots.waiting();
        Future<?> caller = callers.submit(() -> {
            try (MemoryWorkSlots.Slot slot = take(slots, owner, count)) {
                served.add(owner);
            }
        });
        while (slots.waiting() == before && !caller.isDone()) {
            Thread.onSpinWait();
        }
    }
}
