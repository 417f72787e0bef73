package com.jitrace.app.extension;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Runs the code of packs on threads of its own, so that no caller waits longer than its limit. Java cannot end a thread, so a method that has not
 * returned in time is not called again until it does. One that throws is, because one brand's data must not switch off a rule for all.
 */
@ApplicationScoped
public class IndustryPackRunner {
    private static final Logger LOG = Logger.getLogger(IndustryPackRunner.class.getName());
    /** Of one method of one pack; so many threads an endless loop can take. */
    private static final int CALLS_AT_ONCE_MAX =
            Math.max(2, Runtime.getRuntime().availableProcessors() / 4);

    private static final Duration LOGGED_EVERY = Duration.ofMinutes(1);

    /**
     * The failed calls of one method on this web node.
     *
     * @param lastAt milliseconds since 1970
     * @param cause of the last one; without the exception's message, which may have a brand's data
     * @param hanging whether a call is still running past its limit
     */
    public record PackFault(String pack, String method, long count, long lastAt, String cause, boolean hanging) {}

    private final Map<List<String>, MethodCalls> methods = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("jitrace-pack-", 1).daemon().factory());
    private final Clock clock;

    @Inject
    IndustryPackRunner(Clock clock) {
        this.clock = clock;
    }

    @PreDestroy
    void close() {
        threads.shutdownNow();
    }

    /** A copy of a pack's list, whose own class could run the pack's code later. */
    static <T> List<T> atMost(int elementsMax, List<T> list) {
        if (list.size() > elementsMax) {
            throw new PackAnswerTooLargeException(list.size() + " elements, at most " + elementsMax);
        }
        return List.copyOf(list);
    }

    /** Empty when the code throws, returns null or takes too long. */
    <T> Optional<T> run(String pack, String method, Duration limit, Supplier<T> code) {
        MethodCalls calls = methods.computeIfAbsent(List.of(pack, method), first -> new MethodCalls(pack, method));
        try {
            return Optional.of(calls.call(limit, code));
        } catch (ExecutionException e) {
            Throwable thrown = Objects.requireNonNullElse(e.getCause(), e);
            calls.failed(thrown.getClass().getSimpleName(), thrown);
        } catch (TimeoutException e) {
            calls.failed("> " + limit.toMillis() + " ms", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the pack " + pack, e);
        }
        return Optional.empty();
    }

    /** By pack and method. */
    public List<PackFault> faults() {
        return methods.values().stream()
                .map(MethodCalls::fault)
                .filter(fault -> fault.count() > 0)
                .sorted(Comparator.comparing(PackFault::pack).thenComparing(PackFault::method))
                .toList();
    }

    private final class MethodCalls {
        private final String pack;
        private final String method;
        private final Semaphore slots = new Semaphore(CALLS_AT_ONCE_MAX, true);
        private final Set<Future<?>> overdue = ConcurrentHashMap.newKeySet();
        private long failures;
        private long failedAt;
        private long loggedAt;
        private String cause = "";

        MethodCalls(String pack, String method) {
            this.pack = pack;
            this.method = method;
        }

        <T> T call(Duration limit, Supplier<T> code) throws ExecutionException, TimeoutException, InterruptedException {
            long deadline = System.nanoTime() + limit.toNanos();
            if (isHanging() || !slots.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new TimeoutException("earlier calls have not returned");
            }
            Future<T> answer = threads.submit(() -> {
                try {
                    return Objects.requireNonNull(code.get());
                } finally {
                    slots.release();
                }
            });
            try {
                return answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                overdue.add(answer);
                throw e;
            }
        }

        private boolean isHanging() {
            overdue.removeIf(Future::isDone);
            return !overdue.isEmpty();
        }

        synchronized void failed(String why, Throwable thrown) {
            failures++;
            failedAt = clock.millis();
            cause = why;
            if (failedAt - loggedAt >= LOGGED_EVERY.toMillis()) {
                loggedAt = failedAt;
                LOG.log(
                        Level.WARNING,
                        "the pack " + pack + " failed in " + method + "; continuing without its result",
                        thrown);
            }
        }

        synchronized PackFault fault() {
            return new PackFault(pack, method, failures, failedAt, cause, isHanging());
        }
    }
}
