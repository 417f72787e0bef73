package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.grantor.GrantorFactQueries;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** The webhooks of an organisation, in the caller's transaction. */
@Dependent
public class WebhookRepository {

    private final Session session;
    private final WebhookMessageRepository.Factory webhookMessageRepositoryFactory;

    @Inject
    WebhookRepository(Session session, WebhookMessageRepository.Factory webhookMessageRepositoryFactory) {
        this.session = session;
        this.webhookMessageRepositoryFactory = webhookMessageRepositoryFactory;
    }

    List<Webhook> all() {
        return Sql.of("SELECT * FROM webhook ORDER BY created_at, id").list(session, ChatRepository::read);
    }

    Optional<Webhook> find(String id) {
        return Sql.of("SELECT * FROM webhook WHERE id = ?", Sql.ascii(id)).list(session, ChatRepository::read).stream()
                .findFirst();
    }

    /** Every change of a webhook or its messages begins with this. */
    Optional<Webhook> lock(String id) {
        return Sql.of("SELECT * FROM webhook WHERE id = ? FOR UPDATE", Sql.ascii(id))
                .list(session, ChatRepository::read)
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

    /** Deletes a receiver with its secrets, messages and log. */
    public void delete(String webhook) {
        Sql.of("DELETE FROM webhook WHERE id = ?", webhook).execute(session);
    }

    List<LoggedMessage> loggedInOrder(String id, List<String> numbers) {
        return webhookMessageRepositoryFactory.create(Sql.ascii(id)).logged(SqlList.inOrder("number", numbers));
    }

    long resendPending(String webhookId, long now) {
        return webhookMessageRepositoryFactory.create(webhookId).requeue(Sql.of("state = 'PENDING'"), now);
    }

    void insert(String id, Webhook.Source source, WebhookForm form, long afterEvent, long now, Grantor grantor) {
        Sql.of(
                        "INSERT INTO webhook (id, source, label, url, types, event_number, created_at, "
                                + Grantor.COLUMNS + ") VALUES (?, ?)",
                        List.of(
                                id,
                                source.name(),
                                form.name(),
                                form.url(),
                                String.join("\n", form.types()),
                                afterEvent,
                                now),
                        GrantorFactQueries.values(grantor))
                .execute(session);
    }

    long lockAndCount() {
        return Sql.of("SELECT COUNT(*) FROM webhook WHERE source = 'EVENTS' OR chat_format <> '' FOR UPDATE")
                .number(session);
    }

    void markSecretReplaced(long now, String webhook) {
        Sql.of("UPDATE webhook_secret SET replaced_at = ? WHERE webhook_id = ? AND replaced_at = 0", now, webhook)
                .execute(session);
    }

    List<byte[]> validSecrets(String webhook, long since, int signaturesMax) {
        return Sql.of(
                        "SELECT wrapped_key FROM webhook_secret WHERE webhook_id = ? AND (replaced_at = 0 OR replaced_at > ?) ORDER BY id DESC LIMIT ?",
                        webhook,
                        since,
                        signaturesMax)
                .list(session, row -> row.getBytes("wrapped_key"));
    }
}
