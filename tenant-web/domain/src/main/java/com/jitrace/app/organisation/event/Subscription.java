package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/** Cursor, lease and retries of one subscriber in one organisation, in the caller's transaction. */
record Subscription(
        DomainEventRepository domainEventRepository,
        EventCursorRepository eventCursorRepository,
        Session session,
        Subscriber subscriber,
        WebNode node,
        long now) {
    static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(5));

    private static final int EVENTS_PER_QUERY_MAX = 20;

    /** @param attempts how often the subscriber has had this event */
    record Due(StoredEvent event, int attempts) {}

    /** The next new events, or else one whose pause is over. */
    private List<Due> next() {
        List<Due> fresh = read(Sql.of(
                "SELECT e.*, 0 AS attempts FROM domain_event e WHERE type IN (?)"
                        + " AND number > COALESCE((SELECT c.number FROM event_cursor c WHERE c.subscriber = ?), 0) ORDER BY number LIMIT ?",
                subscriber.types(),
                subscriber.name(),
                EVENTS_PER_QUERY_MAX));
        return !fresh.isEmpty()
                ? fresh
                : read(Sql.of(
                        "SELECT e.*, r.attempts FROM event_retry r JOIN domain_event e ON e.number = r.number"
                                + " WHERE r.subscriber = ? AND r.retry_at <= ? ORDER BY r.retry_at, r.number LIMIT 1",
                        subscriber.name(),
                        now));
    }

    private List<Due> read(Sql query) {
        return query.list(session, row -> new Due(StoredEvent.read(row), row.getInt("attempts")));
    }

    /** Takes the lease and returns what is due; empty when nothing is, or when another node has the lease. It must begin the transaction. */
    List<Due> take() {
        eventCursorRepository.insertIfMissing(subscriber.name());
        return isOursOrFree() ? leaseNext() : List.of();
    }

    /** Stores the result of the first one and goes on like {@link #take}; stores nothing when another node has taken over. It must begin the transaction. */
    List<Due> handled(List<Due> taken, Subscriber.Result result) {
        Due due = taken.getFirst();
        long number = due.event().number();

        if (eventCursorRepository.advance(number, now, subscriber, node)) {
            return List.of();
        }
        if (result == Subscriber.Result.TRY_LATER) {

            eventCursorRepository.storeRetry(
                    subscriber.name(), number, due.attempts(), BACKOFF.retryAt(now, due.attempts()));
        } else if (due.attempts() > 0) {
            eventCursorRepository.deleteRetry(subscriber.name(), number);
        }
        return taken.size() > 1 ? taken.subList(1, taken.size()) : leaseNext();
    }

    /** Locks the cursor. */
    private boolean isOursOrFree() {
        return eventCursorRepository.lockIfFree(node.id(), now, subscriber.name());
    }

    private List<Due> leaseNext() {
        List<Due> next = next();

        domainEventRepository.setLease(next, node, now, subscriber.name());
        return next;
    }
}
