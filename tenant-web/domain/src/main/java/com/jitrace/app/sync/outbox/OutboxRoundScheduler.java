package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Runs the rounds of all organisations, at most one of each at a time. The caller waits only briefly for a round, so a database that is locked, missing
 * or slow holds up no other organisation. After a failure an organisation pauses, longer each time.
 */
final class OutboxRoundScheduler {
    private static final Logger LOG = Logger.getLogger(OutboxRoundScheduler.class.getName());
    static final long PATIENCE_MILLIS = 1_000;
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(64));

    /** An organisation that failed before is not tried while so many rounds are unfinished: each occupies a thread and a connection. */
    private static final int UNFINISHED_MAX = 8;

    private static final long STOP_MILLIS_MAX = 5_000;

    private record Pause(int failures, long until) {}

    private record Running(Thread thread, long since) {}

    private final Predicate<OrganisationId> round;
    private final Executor threads;
    private final Clock clock;
    private final Set<OrganisationId> unfinished = ConcurrentHashMap.newKeySet();
    private final Map<OrganisationId, Pause> failing = new ConcurrentHashMap<>();
    private final Map<OrganisationId, Running> running = new ConcurrentHashMap<>();
    private final OutboxLongWaitLog longWaitLog = new OutboxLongWaitLog();

    /** @param round sends what waits; true while statements of the organisation are not certified yet */
    OutboxRoundScheduler(Predicate<OrganisationId> round, Executor threads, Clock clock) {
        this.round = round;
        this.threads = threads;
        this.clock = clock;
    }

    /** True while statements wait or may wait; the caller should then call again soon. */
    boolean mayWait(OrganisationId organisation) {
        Pause pause = failing.get(organisation);
        boolean pausing = pause != null && (clock.millis() < pause.until() || unfinished.size() >= UNFINISHED_MAX);
        if (pausing || !unfinished.add(organisation)) {
            Optional.ofNullable(running.get(organisation))
                    .ifPresent(one -> longWaitLog.note(
                            organisation,
                            clock.millis(),
                            one.since(),
                            () -> "a round of sending that is at "
                                    + Arrays.toString(one.thread().getStackTrace())));
            return true;
        }
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        try {
            threads.execute(() -> run(organisation, result));
        } catch (RuntimeException e) {
            unfinished.remove(organisation);
            throw e;
        }
        return await(result, pause == null ? PATIENCE_MILLIS : 0);
    }

    private void run(OrganisationId organisation, CompletableFuture<Boolean> result) {
        boolean waits = true;
        running.put(organisation, new Running(Thread.currentThread(), clock.millis()));
        try {
            waits = round.test(organisation);
            if (failing.remove(organisation) != null) {
                LOG.log(Level.INFO, "sending for {0} works again", organisation);
            }
        } catch (RuntimeException e) {
            Pause before = failing.get(organisation);
            int failures = before == null ? 0 : before.failures();
            failing.put(organisation, new Pause(failures + 1, BACKOFF.retryAt(clock.millis(), failures)));
            if (before == null) {
                LOG.log(Level.WARNING, "sending for " + organisation + " failed; it is tried again", e);
            } else {
                LOG.info("sending for " + organisation + " failed " + (failures + 1) + " times in a row, and pauses: "
                        + e);
            }
        } finally {
            running.remove(organisation);
            unfinished.remove(organisation);
            result.complete(waits);
        }
    }

    private static boolean await(CompletableFuture<Boolean> result, long millis) {
        try {
            return result.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return true;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a round is never completed by an exception", e);
        } catch (InterruptedException e) {
            // the application stops, and the chain closes when this thread has ended: the round still needs it
            result.completeOnTimeout(true, STOP_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .join();
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
