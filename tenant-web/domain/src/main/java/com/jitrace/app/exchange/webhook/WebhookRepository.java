package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.GrantorColumnQueries;
import com.jitrace.app.organisation.notification.NotificationTopic;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** The webhooks of an organisation, in the caller's transaction. */
@Dependent
public class WebhookRepository {

    private final Session session;

    @Inject
    WebhookRepository(Session session) {
        this.session = session;
    }

    List<Webhook> all() {
        return Sql.of("SELECT * FROM webhook ORDER BY created_at, id").list(session, WebhookRepository::read);
    }

    Optional<Webhook> find(String id) {
        return Sql.of("SELECT * FROM webhook WHERE id = ?", Sql.ascii(id)).first(session, WebhookRepository::read);
    }

    /** Every change of a webhook or its messages begins with this. */
    Optional<Webhook> lock(String id) {
        return Sql.of("SELECT * FROM webhook WHERE id = ? FOR UPDATE", Sql.ascii(id))
                .first(session, WebhookRepository::read);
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
                        ScheduledTask.NEVER)
                .sums(session);
    }

    void change(String id, WebhookForm form) {
        set(id, "label = ?, url = ?, types = ?", form.name(), form.url(), String.join("\n", form.types()));
    }

    void setChat(String id, ChatSettings settings, byte[] wrappedAccess) {
        set(
                id,
                "chat_format = ?, chat_language = ?, chat_wrapped_access = ?",
                settings.format().name(),
                settings.language().tag(),
                wrappedAccess);
    }

    void setState(String id, Webhook.State state) {
        set(id, "state = ?", state.name());
    }

    /** Hands it to this grantor, and forgets its failures. */
    void restart(String id, AccessGrantor grantor) {
        set(id, "?, failures = 0, failing_since = 0, paused_until = 0", GrantorColumnQueries.assignments(grantor));
    }

    void setEventNumber(String id, long number) {
        set(id, "event_number = ?", number);
    }

    void lease(String id, long until) {
        set(id, "lease_until = ?", until);
    }

    /** Also ends the lease. */
    void noteDelivery(String id, long now) {
        set(id, "lease_until = 0, failures = 0, failing_since = 0, delivered_at = ?", now);
    }

    /** Also ends the lease. */
    void noteFailure(String id, long failingSince, long pausedUntil) {
        set(
                id,
                "lease_until = 0, failures = failures + 1, failing_since = ?, paused_until = ?",
                failingSince,
                pausedUntil);
    }

    void pauseAtLeastUntil(String id, long until) {
        set(id, "paused_until = GREATEST(paused_until, ?)", until);
    }

    void endPause(String id) {
        set(id, "paused_until = 0");
    }

    private void set(String id, String assignments, Object... values) {
        Sql.of("UPDATE webhook SET ? WHERE id = ?", Sql.of(assignments, values), id)
                .execute(session);
    }

    /** Deletes a receiver with its secrets, messages and log. */
    public void delete(String webhook) {
        Sql.of("DELETE FROM webhook WHERE id = ?", webhook).execute(session);
    }

    void insert(String id, Webhook.Source source, WebhookForm form, long afterEvent, long now, AccessGrantor grantor) {
        Sql.of(
                        "INSERT INTO webhook (id, source, label, url, types, event_number, created_at, "
                                + GrantorColumnQueries.COLUMNS + ") VALUES (?, ?)",
                        List.of(
                                id,
                                source.name(),
                                form.name(),
                                form.url(),
                                String.join("\n", form.types()),
                                afterEvent,
                                now),
                        GrantorColumnQueries.values(grantor))
                .execute(session);
    }

    long lockAndCount() {
        return Sql.of("SELECT COUNT(*) FROM webhook WHERE source = 'EVENTS' OR chat_format <> '' FOR UPDATE")
                .number(session);
    }

    void replaceSecret(String webhook, byte[] wrappedKey, long now) {
        Sql.of("UPDATE webhook_secret SET replaced_at = ? WHERE webhook_id = ? AND replaced_at = 0", now, webhook)
                .execute(session);
        Sql.of("INSERT INTO webhook_secret (webhook_id, wrapped_key) VALUES (?, ?)", webhook, wrappedKey)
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

    static Webhook read(ResultSet row) throws SQLException {
        List<String> types = row.getString("types").lines().toList();
        String format = row.getString("chat_format");
        Optional<ChatSettings> chat = format.isEmpty()
                ? Optional.empty()
                : Optional.of(new ChatSettings(
                        ChatServiceKind.valueOf(format),
                        new Language(row.getString("chat_language")),
                        types.stream().map(NotificationTopic::valueOf).toList()));
        return new Webhook(
                row.getString("id"),
                chat.isPresent() ? Webhook.Source.NOTIFICATIONS : Webhook.Source.valueOf(row.getString("source")),
                row.getString("label"),
                row.getString("url"),
                chat.isPresent() ? List.of() : types,
                GrantorColumnQueries.read(row),
                Webhook.State.valueOf(row.getString("state")),
                row.getLong("event_number"),
                row.getInt("failures"),
                row.getLong("failing_since"),
                row.getLong("delivered_at"),
                row.getLong("paused_until"),
                row.getLong("lease_until"),
                chat);
    }
}
