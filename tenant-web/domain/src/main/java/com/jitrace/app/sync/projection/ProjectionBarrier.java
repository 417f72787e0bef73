package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.routing.EntryRecipientRepository;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Where requests wait for the projection's threads. An organisation waits only for entries of others, because its own become final in the
 * transaction that projects them.
 */
@ApplicationScoped
class ProjectionBarrier {
    /**
     * @param dueHeight the last block with entries of others
     * @param followedHeight the read model is complete up to this block
     */
    private record Backlog(long dueHeight, long followedHeight) {}

    /** Not the bean itself: a synchronized method also locks its proxy, which a waiting thread would not release. */
    private final Object lock = new Object();

    private final Map<OrganisationId, Backlog> backlogs = new HashMap<>();
    private final Set<OrganisationId> stalled = new HashSet<>();
    private long routedHeight;

    /** A block for whose routing a request has waited in vain. */
    private long overdueHeight;

    /** When a request first waited for the blocks that are being routed, by {@link System#nanoTime}. */
    private OptionalLong routingAwaitedSince = OptionalLong.empty();

    long routedHeight() {
        synchronized (lock) {
            return routedHeight;
        }
    }

    void routed(long height, Map<OrganisationId, EntryRecipientRepository.Share> concerned) {
        synchronized (lock) {
            concerned.forEach((organisation, share) -> {
                if (share.byOthers()) {
                    backlogs.merge(
                            organisation,
                            new Backlog(share.height(), routedHeight),
                            (old, next) -> new Backlog(next.dueHeight(), old.followedHeight()));
                }
            });
            routedHeight = height;
            routingAwaitedSince = OptionalLong.empty();
            lock.notifyAll();
        }
    }

    void followed(OrganisationId organisation, long height) {
        synchronized (lock) {
            Backlog old = backlogs.remove(organisation);
            if (old != null && old.dueHeight() > height) {
                backlogs.put(organisation, new Backlog(old.dueHeight(), Math.max(height, old.followedHeight())));
            }
            stalled.remove(organisation);
            lock.notifyAll();
        }
    }

    /** No request waits for this read model until it has followed again; they would take the threads that all organisations share. */
    void stalled(OrganisationId organisation) {
        synchronized (lock) {
            stalled.add(organisation);
            lock.notifyAll();
        }
    }

    /** Whether this block is routed in time. The time counts from the first request that waited, so a large block delays few. */
    boolean awaitRouting(long height, Duration timeout) throws InterruptedException {
        synchronized (lock) {
            if (routedHeight >= height) {
                return true;
            }
            long since = routingAwaitedSince.orElseGet(System::nanoTime);
            routingAwaitedSince = OptionalLong.of(since);
            long end = since + timeout.toNanos();
            while (routedHeight < height && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(lock, end - System.nanoTime());
            }
            return routedHeight >= height;
        }
    }

    /** Waits until the read model has the entries of others up to this block. After a timeout, later requests do not wait for the same cause. */
    void await(OrganisationId organisation, long height, Duration timeout) throws InterruptedException {
        synchronized (lock) {
            long end = System.nanoTime() + timeout.toNanos();
            while (awaitsRouting(height) || awaitsFollowing(organisation, height)) {
                long left = end - System.nanoTime();
                if (left > 0) {
                    TimeUnit.NANOSECONDS.timedWait(lock, left);
                } else if (awaitsRouting(height)) {
                    overdueHeight = height;
                    lock.notifyAll();
                } else {
                    stalled(organisation);
                }
            }
        }
    }

    private boolean awaitsRouting(long height) {
        return routedHeight < height && routedHeight >= overdueHeight;
    }

    private boolean awaitsFollowing(OrganisationId organisation, long height) {
        Backlog backlog = backlogs.get(organisation);
        return backlog != null && backlog.followedHeight() < height && !stalled.contains(organisation);
    }
}
