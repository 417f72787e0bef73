package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Cursor, lease and retries of one subscriber in one organisation, in the caller's transaction. */
record Subscription(Session session, Subscriber subscriber, WebNode node, long now) {
    static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(5));

    /** @param attempts how often the subscriber has had this event */
    record Due(StoredEvent event, int attempts) {}

    /** A new event, or else one whose pause is over. */
    private Optional<Due> next() {
        return first(Sql.of(
                        "SELECT e.*, 0 AS attempts FROM domain_event e WHERE type IN (?)"
                                + " AND number > COALESCE((SELECT c.number FROM event_cursor c WHERE c.subscriber = ?), 0) ORDER BY number LIMIT 1",
                        subscriber.types(),
                        subscriber.name()))
                .or(() -> first(Sql.of(
                        "SELECT e.*, r.attempts FROM event_retry r JOIN domain_event e ON e.number = r.number"
                                + " WHERE r.subscriber = ? AND r.retry_at <= ? ORDER BY r.retry_at, r.number LIMIT 1",
                        subscriber.name(),
                        now)));
    }

    private Optional<Due> first(Sql query) {
        return query.list(session, row -> new Due(StoredEvent.read(row), row.getInt("attempts"))).stream()
                .findFirst();
    }

    /** Takes the lease and returns what is due; empty when nothing is, or when another node has the lease. It must begin the transaction. */
    Optional<Due> take() {
        Sql.of(
                        "INSERT INTO event_cursor (subscriber) VALUES (?) ON DUPLICATE KEY UPDATE number = number",
                        subscriber.name())
                .execute(session);
        return isOurs(Sql.of("holder IS NULL OR lease_until < ?", now)) ? leaseNext() : Optional.empty();
    }

    /** Stores the result and goes on like {@link #take}; stores nothing when another node has taken over. It must begin the transaction. */
    Optional<Due> handled(Due due, Subscriber.Result result) {
        if (!isOurs(Sql.of("FALSE"))) {
            return Optional.empty();
        }
        long number = due.event().number();
        Sql.of("UPDATE event_cursor SET number = GREATEST(number, ?) WHERE subscriber = ?", number, subscriber.name())
                .execute(session);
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
        return leaseNext();
    }

    /** Locks the cursor. */
    private boolean isOurs(Sql orFree) {
        return Sql.of(
                                "SELECT COALESCE(holder = ? OR ?, FALSE) FROM event_cursor WHERE subscriber = ? FOR UPDATE",
                                node.id(),
                                orFree,
                                subscriber.name())
                        .number(session)
                == 1;
    }

    private Optional<Due> leaseNext() {
        Optional<Due> next = next();
        Sql lease = next.isPresent()
                ? Sql.of("holder = ?, lease_until = ?", node.id(), WorkKind.EVENTS.leaseEnd(now))
                : Sql.of("holder = NULL");
        Sql.of("UPDATE event_cursor SET ? WHERE subscriber = ?", lease, subscriber.name())
                .execute(session);
        return next;
    }
}
