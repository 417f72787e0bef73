package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rounds of different organisations side by side, and at most one of each at a time. Nobody waits for a round, so large submissions and a
 * database that is locked, missing or slow hold up no other organisation. After a failure an organisation pauses, longer each time.
 */
final class OutboxRoundScheduler {
    private static final Logger LOG = Logger.getLogger(OutboxRoundScheduler.class.getName());

    /** Each round occupies a thread and a connection. */
    static final int AT_ONCE_MAX = 4;

    /** A round that takes longer leaves its place to the next organisation. */
    static final Duration PLACE_HELD_MAX = Duration.ofMillis(250);

    /** An organisation that failed before is not tried while so many rounds are unfinished. */
    private static final int UNFINISHED_MAX = 8;

    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(64));
    private static final Duration ASK_AGAIN = Duration.ofMillis(100);
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration STOP_MAX = Duration.ofSeconds(5);

    /** An organisation with open rows. Its times are those of the ticker. */
    private static final class OpenOutbox {
        private final OrganisationId organisation;
        private OutboxGatheringWindow gathering;
        private long dueAt;
        private int failures;
        private boolean isRunning;
        private boolean changedDuringRound;
        private long startedAt;
        private @Nullable Thread thread;

        OpenOutbox(OrganisationId organisation, long now) {
            this.organisation = organisation;
            this.gathering = OutboxGatheringWindow.first(now);
            this.dueAt = now;
        }
    }

    private final Predicate<OrganisationId> round;
    private final Executor threads;
    private final Clock clock;
    private final LongSupplier ticker;
    private final Map<OrganisationId, OpenOutbox> outboxes = new HashMap<>();
    private final OutboxLongWaitLog longWaitLog = new OutboxLongWaitLog();

    /**
     * @param round sends what waits; true while statements of the organisation are not certified yet
     * @param ticker like {@link System#nanoTime}
     */
    OutboxRoundScheduler(Predicate<OrganisationId> round, Executor threads, Clock clock, LongSupplier ticker) {
        this.round = round;
        this.threads = threads;
        this.clock = clock;
        this.ticker = ticker;
    }

    synchronized void changed(OrganisationId organisation, OutboxGatheringWindow.WaitLimits limits) {
        long now = ticker.getAsLong();
        OpenOutbox outbox = outboxes.get(organisation);
        if (outbox == null) {
            outboxes.put(organisation, new OpenOutbox(organisation, now));
        } else {
            outbox.gathering = outbox.gathering.withDecisionAt(now, limits);
            outbox.changedDuringRound = outbox.isRunning;
            if (outbox.failures == 0) {
                outbox.dueAt = outbox.gathering.roundAt();
            }
        }
        notifyAll();
    }

    /** Starts rounds until the thread is interrupted. It then waits for those that run, because the chain closes when this thread has ended. */
    synchronized void serve() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                TimeUnit.NANOSECONDS.timedWait(this, Math.max(1, startDueRounds()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        awaitRunningRounds();
    }

    private void awaitRunningRounds() {
        boolean interrupted = Thread.interrupted();
        long end = System.nanoTime() + STOP_MAX.toNanos();
        try {
            while (!running().isEmpty() && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException again) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Starts those first that have been due longest. Returns the nanoseconds after which to call again, unless a change or a round's end comes first. */
    synchronized long startDueRounds() {
        long now = ticker.getAsLong();
        List<OpenOutbox> running = running();
        running.forEach(outbox -> noteLongRound(outbox, now));
        int unfinished = running.size();
        long places = AT_ONCE_MAX
                - running.stream()
                        .filter(outbox -> now - outbox.startedAt < PLACE_HELD_MAX.toNanos())
                        .count();
        for (OpenOutbox outbox : due(now)) {
            if (places > 0 && (outbox.failures == 0 || unfinished < UNFINISHED_MAX)) {
                start(outbox, now);
                places--;
                unfinished++;
            }
        }
        return outboxes.values().stream()
                .mapToLong(outbox ->
                        outbox.isRunning || outbox.dueAt - now <= 0 ? ASK_AGAIN.toNanos() : outbox.dueAt - now)
                .min()
                .orElse(IDLE.toNanos());
    }

    private List<OpenOutbox> running() {
        return outboxes.values().stream().filter(outbox -> outbox.isRunning).toList();
    }

    private List<OpenOutbox> due(long now) {
        return outboxes.values().stream()
                .filter(outbox -> !outbox.isRunning && outbox.dueAt - now <= 0)
                .sorted(Comparator.comparingLong(outbox -> outbox.dueAt - now))
                .toList();
    }

    private void noteLongRound(OpenOutbox outbox, long now) {
        Thread thread = outbox.thread;
        if (thread != null) {
            long millis = clock.millis();
            longWaitLog.note(
                    outbox.organisation,
                    millis,
                    millis - TimeUnit.NANOSECONDS.toMillis(now - outbox.startedAt),
                    () -> "a round of sending that is at " + Arrays.toString(thread.getStackTrace()));
        }
    }

    private void start(OpenOutbox outbox, long now) {
        outbox.gathering = outbox.gathering.begin();
        outbox.isRunning = true;
        outbox.changedDuringRound = false;
        outbox.startedAt = now;
        outbox.dueAt = now + ASK_AGAIN.toNanos();
        try {
            threads.execute(() -> run(outbox));
        } catch (RuntimeException noThread) {
            failed(outbox, noThread);
            end(outbox);
        }
    }

    private void run(OpenOutbox outbox) {
        synchronized (this) {
            outbox.thread = Thread.currentThread();
        }
        try {
            succeeded(outbox, round.test(outbox.organisation));
        } catch (RuntimeException e) {
            failed(outbox, e);
        } finally {
            end(outbox);
        }
    }

    private synchronized void succeeded(OpenOutbox outbox, boolean rowsWait) {
        long now = ticker.getAsLong();
        if (outbox.failures > 0) {
            LOG.log(Level.INFO, "sending for {0} works again", outbox.organisation);
            outbox.failures = 0;
        }
        if (rowsWait) {
            outbox.dueAt = outbox.changedDuringRound ? outbox.gathering.roundAt() : now + ASK_AGAIN.toNanos();
        } else if (outbox.changedDuringRound) {
            outbox.gathering = OutboxGatheringWindow.first(now);
            outbox.dueAt = now;
        } else {
            outboxes.remove(outbox.organisation);
        }
    }

    private synchronized void failed(OpenOutbox outbox, RuntimeException cause) {
        outbox.dueAt = ticker.getAsLong() + BACKOFF.pause(outbox.failures).toNanos();
        outbox.failures++;
        if (outbox.failures == 1) {
            LOG.log(Level.WARNING, "sending for " + outbox.organisation + " failed; it is tried again", cause);
        } else {
            LOG.info("sending for " + outbox.organisation + " failed " + outbox.failures
                    + " times in a row, and pauses: " + cause);
        }
    }

    private synchronized void end(OpenOutbox outbox) {
        outbox.isRunning = false;
        outbox.thread = null;
        notifyAll();
    }
}
