package com.jitrace.app.limit.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Group commit for any work. Requests with the same key that arrive while a group is running form the next group, and the thread of its first request
 * does the work for all. A request that meets no other one does not wait.
 *
 * @param <K> requests with equal keys may share a group
 * @param <T> a request
 * @param <R> its result
 */
public final class GroupCommit<K, T, R> {
    private final class Group {
        private final List<T> requests = new ArrayList<>();
        private final CompletableFuture<List<R>> results = new CompletableFuture<>();
        private final CountDownLatch ended = new CountDownLatch(1);
        private final Semaphore arrivals = new Semaphore(0);
        private boolean running;
    }

    /**
     * A group of several requests waits for further ones while they keep coming, because each group has a fixed cost.
     *
     * @param gapMax between two arrivals
     * @param requestsMax at which it waits no longer
     */
    public record Gathering(Duration gapMax, int requestsMax) {
        public static final Gathering NONE = new Gathering(Duration.ZERO, 0);
    }

    private final Duration waitMax;
    private final int followersMax;
    private final Gathering gathering;
    private final Map<K, Group> newest = new HashMap<>();
    private int followers;

    /**
     * @param waitMax after which a group begins although the one before it is still running
     * @param followersMax threads that may wait for the work of another, for all keys together; further requests work alone
     */
    public GroupCommit(Duration waitMax, int followersMax, Gathering gathering) {
        this.gathering = gathering;
        this.waitMax = waitMax;
        this.followersMax = followersMax;
    }

    /** @param work returns a result for each request, in their order; what it throws is thrown to all of them */
    public R run(K key, T request, Function<List<T>, List<R>> work) {
        Optional<Group> previous;
        Group group;
        int place;
        synchronized (newest) {
            previous = Optional.ofNullable(newest.get(key));
            Optional<Group> open = previous.filter(last -> !last.running);
            if (open.isEmpty()) {
                group = new Group();
                newest.put(key, group);
            } else if (followers < followersMax) {
                group = open.get();
                followers++;
            } else {
                group = new Group();
                previous = Optional.empty();
            }
            place = group.requests.size();
            group.requests.add(request);
            group.arrivals.release();
        }
        if (place == 0) {
            previous.ifPresent(earlier -> awaitTurn(earlier, group));
            lead(key, group, work);
        }
        return resultsOf(group).get(place);
    }

    private void awaitTurn(Group previous, Group group) {
        try {
            previous.ended.await(waitMax.toNanos(), TimeUnit.NANOSECONDS);
            int requests = group.arrivals.drainPermits();
            while (requests > 1
                    && requests < gathering.requestsMax()
                    && group.arrivals.tryAcquire(gathering.gapMax().toNanos(), TimeUnit.NANOSECONDS)) {
                requests++;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void lead(K key, Group group, Function<List<T>, List<R>> work) {
        synchronized (newest) {
            group.running = true;
        }
        try {
            group.results.complete(work.apply(List.copyOf(group.requests)));
        } catch (RuntimeException | Error e) {
            group.results.completeExceptionally(e);
        } finally {
            synchronized (newest) {
                followers -= group.requests.size() - 1;
                newest.remove(key, group);
            }
            group.ended.countDown();
        }
    }

    private List<R> resultsOf(Group group) {
        try {
            return group.results.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
