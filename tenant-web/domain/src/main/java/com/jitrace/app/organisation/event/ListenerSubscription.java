package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkLease;
import com.jitrace.app.organisation.tenancy.WebNode;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Cursor, lease and retries of one subscriber in one organisation, in the caller's transaction. */
record ListenerSubscription(
        DomainEventRepository domainEventRepository,
        EventCursorRepository eventCursorRepository,

        DomainEventListener subscriber,
        WebNode node,
        long now,
        Set<String> silentNodes) {
    static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(5));

    private static final int EVENTS_PER_QUERY_MAX = 20;

    /** @param attempts how often the subscriber has had this event */
    record Due(StoredEvent event, int attempts) {}

    /** The next new events, or else one whose pause is over. */
    private List<Due> next() {
        List<Due> fresh = domainEventRepository.newFor(subscriber, EVENTS_PER_QUERY_MAX);
        return !fresh.isEmpty()
                ? fresh
                : domainEventRepository.nextRetryFor(subscriber.name(), now).stream()
                        .toList();
    }

    /** Takes the lease and returns what is due; empty when nothing is, or when another node has the lease. It must begin the transaction. */
    List<Due> take() {
        eventCursorRepository.insertIfMissing(subscriber.name());
        return isOursOrFree() ? leaseNext() : List.of();
    }

    /** Stores the result of the first one and goes on like {@link #take}; stores nothing when another node has taken over. It must begin the transaction. */
    List<Due> handled(List<Due> taken, DomainEventListener.Result result) {
        Due due = taken.getFirst();
        long number = due.event().number();

        if (!eventCursorRepository.advanceIfHeld(subscriber.name(), node, number, WorkKind.EVENTS.leaseEnd(now))) {
            return List.of();
        }
        if (result == DomainEventListener.Result.TRY_LATER) {

            eventCursorRepository.storeRetry(
                    subscriber.name(), number, due.attempts() + 1, BACKOFF.retryAt(now, due.attempts()));
        } else if (due.attempts() > 0) {
            eventCursorRepository.deleteRetry(subscriber.name(), number);
        }
        return taken.size() > 1 ? taken.subList(1, taken.size()) : leaseNext();
    }

    /** Locks the cursor. */
    private boolean isOursOrFree() {
        WorkLease lease = eventCursorRepository.lock(subscriber.name());
        return lease.isOf(node) || lease.isOver(now, silentNodes);
    }

    private List<Due> leaseNext() {
        List<Due> next = next();

        if (next.isEmpty()) {
            eventCursorRepository.release(subscriber.name());
        } else {
            eventCursorRepository.lease(subscriber.name(), node, WorkKind.EVENTS.leaseEnd(now));
        }
        return next;
    }
}
