package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/** Cursor, lease and retries of one subscriber in one organisation, in the caller's transaction. */
record Subscription(Session session, Subscriber subscriber, WebNode node, long now) {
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
        Sql.of(
                        "INSERT INTO event_cursor (subscriber) VALUES (?) ON DUPLICATE KEY UPDATE number = number",
                        subscriber.name())
                .execute(session);
        return isOursOrFree() ? leaseNext() : List.of();
    }

    /** Stores the result of the first one and goes on like {@link #take}; stores nothing when another node has taken over. It must begin the transaction. */
    List<Due> handled(List<Due> taken, Subscriber.Result result) {
        Due due = taken.getFirst();
        long number = due.event().number();
        Sql advance = Sql.of(
                "UPDATE event_cursor SET number = GREATEST(number, ?), lease_until = ? WHERE subscriber = ? AND holder = ?",
                number,
                WorkKind.EVENTS.leaseEnd(now),
                subscriber.name(),
                node.id());
        if (advance.update(session) == 0) {
            return List.of();
        }
        if (result == Subscriber.Result.TRY_LATER) {

            Sql.of(
                            "REPLACE INTO event_retry (subscriber, number, attempts, retry_at) VALUES (?)",
                            List.of(
                                    subscriber.name(),
                                    number,
                                    due.attempts() + 1,
                                    BACKOFF.retryAt(now, due.attempts())))
                    .execute(session);
        } else if (due.attempts() > 0) {
            Sql.of("DELETE FROM event_retry WHERE subscriber = ? AND number = ?", subscriber.name(), number)
                    .execute(session);
        }
        return taken.size() > 1 ? taken.subList(1, taken.size()) : leaseNext();
    }

    /** Locks the cursor. */
    private boolean isOursOrFree() {
        return Sql.of(
                                "SELECT holder IS NULL OR holder = ? OR lease_until < ? FROM event_cursor WHERE subscriber = ? FOR UPDATE",
                                node.id(),
                                now,
                                subscriber.name())
                        .number(session)
                == 1;
    }

    private List<Due> leaseNext() {
        List<Due> next = next();
        Sql lease = !next.isEmpty()
                ? Sql.of("holder = ?, lease_until = ?", node.id(), WorkKind.EVENTS.leaseEnd(now))
                : Sql.of("holder = NULL");
        Sql.of("UPDATE event_cursor SET ? WHERE subscriber = ?", lease, subscriber.name())
                .execute(session);
        return next;
    }
}
