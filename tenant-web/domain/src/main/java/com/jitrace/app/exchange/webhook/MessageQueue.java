package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.tenancy.Ids;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Stores receivers and their messages in the caller's transaction. The caller checks the user's right, and the address with the guard. */
@ApplicationScoped
public class MessageQueue {
    /** @param secret it cannot be shown again */
    public record Opened(String id, String secret) {}

    private final WebhookSecrets secrets;
    private final WorkRunner runner;
    private final Ids ids;
    private final Clock clock;

    @Inject
    MessageQueue(WebhookSecrets secrets, WorkRunner runner, Ids ids, Clock clock) {

        this.secrets = secrets;
        this.runner = runner;
        this.ids = ids;
        this.clock = clock;
    }

    /** Adds a receiver that gets what {@link #add} is given, while its grantor holds. */
    public Opened open(Session session, Grantor grantor, String label, String url) {
        return open(session, grantor, Webhook.Source.SUBSCRIPTION, new WebhookForm(label, url, List.of()), 0);
    }

    Opened open(Session session, Grantor grantor, Webhook.Source source, WebhookForm form, long afterEvent) {
        String id = insert(session, grantor, source, form, afterEvent);
        return new Opened(id, renewSecret(session, id));
    }

    /** Without a secret; returns its id. */
    String insert(Session session, Grantor grantor, Webhook.Source source, WebhookForm form, long afterEvent) {
        String id = ids.next();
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
                                clock.millis()),
                        grantor.values())
                .execute(session);
        wakeAfterCommit();
        return id;
    }

    String renewSecret(Session session, String webhook) {
        return secrets.renew(session, webhook);
    }

    /** Empty when it was deleted. */
    public Optional<Webhook> find(Session session, String webhook) {
        return new WebhookRepository(session).find(webhook);
    }

    /** Queues a message; false, and nothing is stored, when the receiver is switched off or deleted. */
    public boolean add(Session session, String webhook, NewMessage message) {
        if (new WebhookRepository(session)
                .lock(webhook)
                .filter(found -> found.state() == Webhook.State.ON)
                .isEmpty()) {
            return false;
        }
        new WebhookMessageRepository(session, webhook).add(List.of(message), clock.millis());
        wakeAfterCommit();
        return true;
    }

    /** The number of messages that the receiver has yet to take. */
    public long pending(Session session, String webhook) {
        return new WebhookMessageRepository(session, webhook).count(LoggedMessage.State.PENDING);
    }

    /** Deletes a receiver with its secrets, messages and log. */
    public void close(Session session, String webhook) {
        Sql.of("DELETE FROM webhook WHERE id = ?", webhook).execute(session);
    }

    void wakeAfterCommit() {
        runner.wakeAfterCommit(WorkKind.WEBHOOKS);
    }
}
