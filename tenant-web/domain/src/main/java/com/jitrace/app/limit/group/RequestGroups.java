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
public final class RequestGroups<K, T, R> {
    private final class Group {
        private final List<T> requests = new ArrayList<>();
        private final CompletableFuture<List<R>> results = new CompletableFuture<>();
        private final CountDownLatch ended = new CountDownLatch(1);
        private boolean running;
    }

    private final Duration waitMax;
    private final int followersMax;
    private final Map<K, Group> newest = new HashMap<>();
    private int followers;

    /**
     * @param waitMax after which a group begins although the one before it is still running
     * @param followersMax threads that may wait for the work of another, for all keys together; further requests work alone
     */
    public RequestGroups(Duration waitMax, int followersMax) {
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
            Optional<Group> gathering = previous.filter(last -> !last.running);
            if (gathering.isEmpty()) {
                group = new Group();
                newest.put(key, group);
            } else if (followers < followersMax) {
                group = gathering.get();
                followers++;
            } else {
                group = new Group();
                previous = Optional.empty();
            }
            place = group.requests.size();
            group.requests.add(request);
        }
        if (place == 0) {
            previous.ifPresent(this::awaitEnd);
            lead(key, group, work);
        }
        return resultsOf(group).get(place);
    }

    private void awaitEnd(Group previous) {
        try {
            previous.ended.await(waitMax.toNanos(), TimeUnit.NANOSECONDS);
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
