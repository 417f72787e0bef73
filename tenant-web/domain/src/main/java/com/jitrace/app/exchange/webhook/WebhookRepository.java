package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** The webhooks of an organisation, in the caller's transaction. */
record WebhookRepository(Session session) {
    List<Webhook> all() {
        return Sql.of("SELECT * FROM webhook ORDER BY created_at, id").list(session, Webhook::read);
    }

    Optional<Webhook> find(String id) {
        return Sql.of("SELECT * FROM webhook WHERE id = ?", Sql.ascii(id)).list(session, Webhook::read).stream()
                .findFirst();
    }

    /** Every change of a webhook or its messages begins with this. */
    Optional<Webhook> lock(String id) {
        return Sql.of("SELECT * FROM webhook WHERE id = ? FOR UPDATE", Sql.ascii(id))
                .list(session, Webhook::read)
                .stream()
                .findFirst();
    }

    /** When each webhook that is on has work next, by its id. */
    Map<String, Long> dueTimes() {
        Sql newEvents = Sql.of(
                "EXISTS (SELECT 1 FROM domain_event WHERE number IS NULL) OR w.event_number < (SELECT number FROM domain_event FORCE INDEX (domain_event_number) WHERE type NOT LIKE ? ORDER BY number DESC LIMIT 1)",
                DomainEvent.PRIVATE + "%");
        return Sql.of(
                        "SELECT id, GREATEST(paused_until, lease_until, IF(source = 'EVENTS' AND (?), 0,"
                                + " COALESCE((SELECT due_at FROM webhook_message m WHERE m.webhook_id = w.id AND m.state = 'PENDING' ORDER BY due_at LIMIT 1), ?)))"
                                + " FROM webhook w WHERE state = 'ON'",
                        newEvents,
                        Chore.NEVER)
                .sums(session);
    }

    void set(String id, String assignments, Object... values) {
        Sql.of("UPDATE webhook SET ? WHERE id = ?", Sql.of(assignments, values), id)
                .execute(session);
    }
}
