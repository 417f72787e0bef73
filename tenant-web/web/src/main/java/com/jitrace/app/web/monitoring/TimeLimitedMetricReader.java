package com.jitrace.app.web.monitoring;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Reads a metric's value from the database. One that fails or hangs must not take the other metrics with it, which are needed most then. */
final class TimeLimitedMetricReader<T> {
    private static final Logger LOG = Logger.getLogger(TimeLimitedMetricReader.class.getName());
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(2);
    private final Supplier<T> query;
    private @Nullable Future<T> running;
    private long deadlineNanos;

    TimeLimitedMetricReader(Supplier<T> query) {
        this.query = query;
    }

    /** Empty if the query fails or takes too long. */
    synchronized Optional<T> get() {
        begin();
        return await();
    }

    /** No second query begins while one runs. */
    synchronized void begin() {
        if (running == null || running.isDone()) {
            deadlineNanos = System.nanoTime() + ANSWERS_WITHIN.toNanos();
            running = CompletableFuture.supplyAsync(
                    query,
                    work -> Thread.ofPlatform().daemon().name("jitrace-metric").start(work));
        }
    }

    /** The time counts from the query's beginning, so one that hangs delays only one scrape. */
    synchronized Optional<T> await() {
        try {
            return Optional.of(
                    Objects.requireNonNull(running).get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.WARNING, "a metric cannot be read: {0}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }
}
