package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The copying of one batch's data into other databases. It runs on another thread, because a database that hangs cannot be interrupted. */
final class CrossDatabaseCopyAttempt {
    static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30));

    private static final Logger LOG = Logger.getLogger(CrossDatabaseCopyAttempt.class.getName());
    private static final Duration WAIT_MAX = Duration.ofSeconds(2);

    private final OrganisationId from;
    private final OutboxRepository.Head batch;
    private final Runnable copying;
    private final Clock clock;
    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private final AtomicInteger failures = new AtomicInteger();
    private volatile long retryAt;
    private volatile boolean running;
    private volatile boolean done;
    private volatile boolean tooEarly;

    CrossDatabaseCopyAttempt(OrganisationId from, OutboxRepository.Head batch, Runnable copying, Clock clock) {
        this.from = from;
        this.batch = batch;
        this.copying = copying;
        this.clock = clock;
    }

    String batchId() {
        return batch.batchId();
    }

    long retryAt() {
        return retryAt;
    }

    boolean isRunning() {
        return running;
    }

    boolean isDone() {
        return done;
    }

    boolean wasTooEarly() {
        return tooEarly;
    }

    boolean isDue() {
        return !running && !done && !tooEarly && clock.millis() >= retryAt;
    }

    void start(Executor threads) {
        running = true;
        try {
            threads.execute(this::attempt);
        } catch (RuntimeException e) {
            running = false;
            throw e;
        }
    }

    /** False when the first attempt has failed or takes long. */
    boolean succeedsSoon() {
        try {
            return firstAttempt.await(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS) && done;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void attempt() {
        try {
            copying.run();
            done = true;
        } catch (PreSubmitDataTransfer.TooEarly e) {
            tooEarly = true;
        } catch (RuntimeException e) {
            int earlier = failures.getAndIncrement();
            retryAt = BACKOFF.retryAt(clock.millis(), earlier);
            LOG.log(
                    earlier == 0 ? Level.WARNING : Level.FINE,
                    "submission " + batch.id() + " of organisation " + from
                            + " is parked, because its data could not be copied to another database; will retry",
                    e);
        } finally {
            running = false;
            firstAttempt.countDown();
        }
    }
}
