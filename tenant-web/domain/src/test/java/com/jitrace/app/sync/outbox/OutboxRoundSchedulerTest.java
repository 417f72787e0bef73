package com.jitrace.app.sync.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.ManualClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OutboxRoundSchedulerTest {
    private static final OrganisationId BUSY = id(1);
    private static final OrganisationId OTHER = id(2);

    private final ManualClock clock = new ManualClock();
    private final long start = clock.millis();

    /** Rounds that have a thread and have not ended. */
    private final Deque<Runnable> started = new ArrayDeque<>();

    private final List<OrganisationId> sent = new ArrayList<>();

    @Test
    void aRoundThatLastsHoldsUpNoOtherOrganisationAndIsNotStartedTwice() {
        OutboxRoundScheduler rounds = scheduler(organisation -> !sent.add(organisation), started::add);
        change(rounds, BUSY);
        change(rounds, BUSY);
        change(rounds, OTHER);

        assertThat(started).hasSize(2);
        started.removeLast().run();
        assertThat(sent).containsExactly(OTHER);
    }

    @Test
    void aDecisionDuringARoundThatFoundNothingGetsAnotherRound() {
        OutboxRoundScheduler rounds = scheduler(organisation -> !sent.add(organisation), started::add);
        change(rounds, BUSY);
        change(rounds, BUSY);
        started.remove().run();
        rounds.startDueRounds();
        started.remove().run();
        clock.move(Duration.ofMinutes(1));
        rounds.startDueRounds();

        assertThat(started).isEmpty();
    }

    @Test
    void roundsThatHangLeaveTheirPlaces() {
        OutboxRoundScheduler rounds = scheduler(organisation -> false, started::add);
        IntStream.rangeClosed(0, OutboxRoundScheduler.AT_ONCE_MAX).forEach(number -> change(rounds, id(number)));
        assertThat(started).hasSize(OutboxRoundScheduler.AT_ONCE_MAX);

        clock.move(OutboxRoundScheduler.PLACE_HELD_MAX);
        rounds.startDueRounds();

        assertThat(started).hasSize(OutboxRoundScheduler.AT_ONCE_MAX + 1);
    }

    @Test
    void afterAFailureAnOrganisationPausesLongerEachTimeAndThenSendsAgain() {
        List<Long> tried = new ArrayList<>();
        OutboxRoundScheduler rounds = scheduler(
                organisation -> {
                    tried.add(clock.millis() - start);
                    if (tried.size() <= 3) {
                        throw new IllegalStateException("no database");
                    }
                    return false;
                },
                Runnable::run);
        while (tried.size() < 4 && clock.millis() - start < 20_000) {
            change(rounds, BUSY);
            clock.move(Duration.ofMillis(500));
        }

        assertThat(tried).containsExactly(0L, 1_000L, 3_000L, 7_000L);
    }

    private OutboxRoundScheduler scheduler(Predicate<OrganisationId> round, Executor threads) {
        return new OutboxRoundScheduler(round, threads, clock, () -> TimeUnit.MILLISECONDS.toNanos(clock.millis()));
    }

    private static void change(OutboxRoundScheduler rounds, OrganisationId organisation) {
        rounds.changed(organisation, OutboxGatheringWindow.WaitLimits.USUAL);
        rounds.startDueRounds();
    }

    private static OrganisationId id(int number) {
        return new OrganisationId("%032x".formatted(number));
    }
}
