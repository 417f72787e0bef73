package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.tenancy.Ids;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Stores receivers and their messages in the caller's transaction. The caller checks the user's right, and the address with the guard. */
@ApplicationScoped
public class MessageQueue {
    /** @param secret it cannot be shown again */
    public record Opened(String id, String secret) {}

    private final WebhookSecrets secrets;
    private final WorkRunner runner;
    private final Ids ids;
    private final Clock clock;
    private final WebhookMessageRepository webhookMessageRepository;
    private final WebhookRepository webhookRepository;

    @Inject
    MessageQueue(
            WebhookSecrets secrets,
            WorkRunner runner,
            Ids ids,
            Clock clock,
            WebhookMessageRepository webhookMessageRepository,
            WebhookRepository webhookRepository) {

        this.secrets = secrets;
        this.runner = runner;
        this.ids = ids;
        this.clock = clock;
        this.webhookMessageRepository = webhookMessageRepository;
        this.webhookRepository = webhookRepository;
    }

    /** Adds a receiver that gets what {@link #add} is given, while its grantor holds. */
    public Opened open(Grantor grantor, String label, String url) {
        return open(grantor, Webhook.Source.SUBSCRIPTION, new WebhookForm(label, url, List.of()), 0);
    }

    Opened open(Grantor grantor, Webhook.Source source, WebhookForm form, long afterEvent) {
        String id = insert(grantor, source, form, afterEvent);
        return new Opened(id, renewSecret(id));
    }

    /** Without a secret; returns its id. */
    String insert(Grantor grantor, Webhook.Source source, WebhookForm form, long afterEvent) {
        String id = ids.next();
        webhookRepository.insert(id, source, form, afterEvent, clock.millis(), grantor);
        wakeAfterCommit();
        return id;
    }

    String renewSecret(String webhook) {
        return secrets.renew(webhook);
    }

    /** Empty when it was deleted. */
    public Optional<Webhook> find(String webhook) {
        return webhookRepository.find(webhook);
    }

    /** Queues a message; false, and nothing is stored, when the receiver is switched off or deleted. */
    public boolean add(String webhook, NewMessage message) {
        if (webhookRepository
                .lock(webhook)
                .filter(found -> found.state() == Webhook.State.ON)
                .isEmpty()) {
            return false;
        }
        webhookMessageRepository.add(webhook, List.of(message), clock.millis());
        wakeAfterCommit();
        return true;
    }

    /** The number of messages that the receiver has yet to take. */
    public long pending(String webhook) {
        return webhookMessageRepository.count(webhook, LoggedMessage.State.PENDING);
    }

    void wakeAfterCommit() {
        runner.wakeAfterCommit(WorkKind.WEBHOOKS);
    }
}
