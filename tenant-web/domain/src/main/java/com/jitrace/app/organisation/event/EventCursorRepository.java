package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.background.WorkKind;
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

    void insertIfMissing(String name) {
        Sql.of("INSERT INTO event_cursor (subscriber) VALUES (?) ON DUPLICATE KEY UPDATE number = number", name)
                .execute(session);
    }

    boolean advance(long number, long now, Subscriber subscriber, WebNode node) {
        Sql advance = Sql.of(
                "UPDATE event_cursor SET number = GREATEST(number, ?), lease_until = ? WHERE subscriber = ? AND holder = ?",
                number,
                WorkKind.EVENTS.leaseEnd(now),
                subscriber.name(),
                node.id());
        return advance.update(session) == 0;
    }

    void storeRetry(String name, long number, int attempts, long retryAt) {
        Sql.of(
                        "REPLACE INTO event_retry (subscriber, number, attempts, retry_at) VALUES (?)",
                        List.of(name, number, attempts + 1, retryAt))
                .execute(session);
    }

    void deleteRetry(String name, long number) {
        Sql.of("DELETE FROM event_retry WHERE subscriber = ? AND number = ?", name, number)
                .execute(session);
    }

    boolean lockIfFree(String webNodeId, long now, String name) {
        return Sql.of(
                                "SELECT holder IS NULL OR holder = ? OR lease_until < ? FROM event_cursor WHERE subscriber = ? FOR UPDATE",
                                webNodeId,
                                now,
                                name)
                        .number(session)
                == 1;
    }
}
