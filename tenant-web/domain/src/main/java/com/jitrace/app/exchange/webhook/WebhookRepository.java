package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.persistence.RowLeases;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The webhooks of an organisation and their secrets, in the caller's transaction. */
public interface WebhookRepository {
    Session session();

    @HQL("from WebhookEntity order by createdAt, id")
    List<WebhookEntity> all();

    /** Also those that are switched off. */
    @HQL("from WebhookEntity where source = 'NOTIFICATIONS' order by id")
    List<WebhookEntity> chats();

    @HQL("from WebhookEntity where id = :id")
    SelectionQuery<WebhookEntity> withId(String id);

    default Optional<WebhookEntity> find(String id) {
        return withId(Sql.ascii(id)).uniqueResultOptional();
    }

    /** Every change of a webhook or its messages begins with this. */
    default Optional<WebhookEntity> lock(String id) {
        return RowLocks.lockAll(session(), WebhookEntity.class, withId(Sql.ascii(id))).stream()
                .findFirst();
    }

    /** Writes it at once, because the rows of its secrets refer to it. */
    default void add(WebhookEntity webhook) {
        session().persist(webhook);
        session().flush();
    }

    /** Deletes a receiver with its secrets, messages and log. */
    @HQL("delete from WebhookEntity where id = :id")
    void delete(String id);

    /** When each webhook that is on has work next, by its id. */
    default Map<String, Long> dueTimes(Set<String> silentNodes) {
        Sql newEvents = Sql.of(
                "EXISTS (SELECT 1 FROM domain_event WHERE number IS NULL) OR w.event_number < (SELECT number FROM domain_event FORCE INDEX (domain_event_number) WHERE type NOT LIKE ? ORDER BY number DESC LIMIT 1)",
                DomainEvent.PRIVATE + "%");
        return Sql.of(
                        "SELECT id, GREATEST(paused_until, ?, IF(source = 'EVENTS' AND (?), 0,"
                                + " COALESCE((SELECT due_at FROM webhook_message m WHERE m.webhook_id = w.id AND m.state = 'PENDING' ORDER BY due_at LIMIT 1), ?)))"
                                + " FROM webhook w WHERE state = 'ON'",
                        RowLeases.dueAt("lease_until", silentNodes),
                        newEvents,
                        ScheduledTask.NEVER)
                .sums(session());
    }

    /** When each Teams chat that is on last had a message, or was added, by its id. */
    default Map<String, Long> lastUseOfTeamsChats() {
        return Sql.of(
                        "SELECT id, GREATEST(created_at, delivered_at, COALESCE((SELECT MAX(m.created_at) FROM webhook_message m WHERE m.webhook_id = w.id), 0))"
                                + " FROM webhook w WHERE state = 'ON' AND chat_format = 'TEAMS'")
                .sums(session());
    }

    default long lockAndCount() {
        return Sql.of("SELECT COUNT(*) FROM webhook WHERE source IN ('EVENTS', 'NOTIFICATIONS') FOR UPDATE")
                .number(session());
    }

    default void replaceSecret(String webhook, byte[] wrappedKey, long now) {
        Sql.of("UPDATE webhook_secret SET replaced_at = ? WHERE webhook_id = ? AND replaced_at = 0", now, webhook)
                .execute(session());
        Sql.of("INSERT INTO webhook_secret (webhook_id, wrapped_key) VALUES (?, ?)", webhook, wrappedKey)
                .execute(session());
    }

    default List<byte[]> validSecrets(String webhook, long since, int signaturesMax) {
        return Sql.of(
                        "SELECT wrapped_key FROM webhook_secret WHERE webhook_id = ? AND (replaced_at = 0 OR replaced_at > ?) ORDER BY id DESC LIMIT ?",
                        webhook,
                        since,
                        signaturesMax)
                .list(session(), row -> row.getBytes("wrapped_key"));
    }
}
