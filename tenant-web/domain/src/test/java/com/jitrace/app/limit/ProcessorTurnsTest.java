package com.jitrace.app.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProcessorTurnsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ProcessorTurns turns = new ProcessorTurns(2, nanos::get);

    @Test
    void aTenantWithItsPartnersTakesNoTurnsUnlessAnotherIsAtWork() {
        turns.noteTenant("partner", "busy");
        turns.noteRequest("other");
        nanos.addAndGet(ProcessorTurns.ACTIVE_FOR.toNanos());
        turns.noteRequest("partner");
        assertThat(turnsTakenDuring("busy")).isZero();

        turns.noteRequest("other");
        turns.noteRequest("busy");
        assertThat(turnsTakenDuring("busy")).isOne();
        assertThat(turns.slots().taken()).isZero();
    }

    @Test
    void anOwnersSecondComputationWaitsAndAnotherOwnersDoesNot() throws Exception {
        turns.noteRequest("third");
        FutureTask<Integer> second = new FutureTask<>(() -> turnsTakenDuring("busy"));
        try (SlotOwner.Scope owner = SlotOwner.enter("busy");
                ProcessorTurns.Computation first = turns.begin()) {
            computeForATurn();
            assertThat(turnsTakenDuring("other")).isEqualTo(2);
            Thread.ofPlatform().daemon().start(second);
            while (turns.slots().waiting() == 0 && !second.isDone()) {
                Thread.onSpinWait();
            }
        }

        assertThat(second.get()).isOne();
    }

    private int turnsTakenDuring(String owner) {
        try (SlotOwner.Scope scope = SlotOwner.enter(owner);
                ProcessorTurns.Computation computation = turns.begin()) {
            computeForATurn();
            return turns.slots().taken();
        }
    }

    private void computeForATurn() {
        nanos.addAndGet(ProcessorTurns.TURN.toNanos());
        turns.pause();
    }
}
