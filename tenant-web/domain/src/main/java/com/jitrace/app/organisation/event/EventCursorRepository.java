package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.WorkLease;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Reads and writes the tables {@code event_cursor} and {@code event_retry} in the open database. */
@Dependent
class EventCursorRepository {

    private final Session session;

    @Inject
    EventCursorRepository(Session session) {
        this.session = session;
    }

    Map<String, Long> cursors() {
        return Sql.of("SELECT subscriber, number FROM event_cursor").sums(session);
    }

    List<String> dueForRetry(long now) {
        return Sql.of("SELECT DISTINCT subscriber FROM event_retry WHERE retry_at <= ?", now)
                .texts(session);
    }

    void insertIfMissing(String subscriber) {
        Sql.of("INSERT INTO event_cursor (subscriber) VALUES (?) ON DUPLICATE KEY UPDATE number = number", subscriber)
                .execute(session);
    }

    /** Moves the cursor and extends the lease; false when another node has taken over. */
    boolean advanceIfHeld(String subscriber, WebNode node, long number, long leaseUntil) {
        return Sql.of(
                                "UPDATE event_cursor SET number = GREATEST(number, ?), lease_until = ? WHERE subscriber = ? AND holder = ?",
                                number,
                                leaseUntil,
                                subscriber,
                                node.id())
                        .update(session)
                > 0;
    }

    void lease(String subscriber, WebNode node, long until) {
        Sql.of("UPDATE event_cursor SET holder = ?, lease_until = ? WHERE subscriber = ?", node.id(), until, subscriber)
                .execute(session);
    }

    void release(String subscriber) {
        Sql.of("UPDATE event_cursor SET holder = NULL WHERE subscriber = ?", subscriber)
                .execute(session);
    }

    void storeRetry(String subscriber, long number, int attempts, long retryAt) {
        Sql.of(
                        "REPLACE INTO event_retry (subscriber, number, attempts, retry_at) VALUES (?)",
                        List.of(subscriber, number, attempts, retryAt))
                .execute(session);
    }

    void deleteRetry(String subscriber, long number) {
        Sql.of("DELETE FROM event_retry WHERE subscriber = ? AND number = ?", subscriber, number)
                .execute(session);
    }

    /** Locks the subscriber's cursor, and returns its lease. */
    WorkLease lock(String subscriber) {
        return Sql.of("SELECT holder, lease_until FROM event_cursor WHERE subscriber = ? FOR UPDATE", subscriber)
                .list(session, row -> new WorkLease(row.getString("holder"), row.getLong("lease_until")))
                .getFirst();
    }
}
