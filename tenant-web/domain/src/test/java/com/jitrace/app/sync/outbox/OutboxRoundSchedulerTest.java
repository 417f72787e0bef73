package com.jitrace.app.sync.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class OutboxRoundSchedulerTest {
    private static final OrganisationId BROKEN = new OrganisationId("a".repeat(32));
    private static final OrganisationId SOUND = new OrganisationId("b".repeat(32));
    private final ManualClock clock = new ManualClock();

    @Test
    void anOrganisationWhoseDatabaseIsLockedHoldsUpNoOther() throws InterruptedException {
        CountDownLatch unlocked = new CountDownLatch(1);
        CountDownLatch ended = new CountDownLatch(1);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            OutboxRoundScheduler rounds = new OutboxRoundScheduler(
                    organisation -> {
                        if (organisation.equals(BROKEN)) {
                            await(unlocked);
                            ended.countDown();
                        }
                        return false;
                    },
                    threads,
                    clock);
            assertThat(rounds.mayWait(BROKEN)).isTrue();
            assertThat(rounds.mayWait(SOUND)).isFalse();
            assertThat(rounds.mayWait(BROKEN)).as("its round still hangs").isTrue();
            unlocked.countDown();
            ended.await();
        }
    }

    @Test
    void afterAFailureAnOrganisationPausesLongerEachTimeAndThenSendsAgain() {
        List<Long> tried = new ArrayList<>();
        OutboxRoundScheduler rounds = new OutboxRoundScheduler(
                organisation -> {
                    tried.add(clock.millis());
                    if (tried.size() <= 3) {
                        throw new IllegalStateException("no database");
                    }
                    return false;
                },
                Runnable::run,
                clock);
        long start = clock.millis();
        while (rounds.mayWait(BROKEN)) {
            clock.move(Duration.ofMillis(500));
        }
        assertThat(tried).containsExactly(start, start + 1_000, start + 3_000, start + 7_000);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
