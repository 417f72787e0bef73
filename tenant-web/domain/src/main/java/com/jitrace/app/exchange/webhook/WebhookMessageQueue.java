package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Stores receivers and their messages in the caller's transaction. The caller checks the user's right, and the address with the guard. */
@ApplicationScoped
public class WebhookMessageQueue {
    /** @param secret it cannot be shown again */
    public record Opened(String id, String secret) {}

    private final WebhookSecretStore webhookSecretStore;
    private final WorkRunner runner;
    private final IdGenerator idGenerator;
    private final Clock clock;
    private final WebhookMessageRepository webhookMessageRepository;
    private final WebhookRepository webhookRepository;

    @Inject
    WebhookMessageQueue(
            WebhookSecretStore webhookSecretStore,
            WorkRunner runner,
            IdGenerator idGenerator,
            Clock clock,
            WebhookMessageRepository webhookMessageRepository,
            WebhookRepository webhookRepository) {

        this.webhookSecretStore = webhookSecretStore;
        this.runner = runner;
        this.idGenerator = idGenerator;
        this.clock = clock;
        this.webhookMessageRepository = webhookMessageRepository;
        this.webhookRepository = webhookRepository;
    }

    /** Adds a receiver that gets what {@link #add} is given, while its grantor holds. */
    public Opened open(AccessGrantor grantor, String label, String url) {
        return open(grantor, Webhook.Source.SUBSCRIPTION, new WebhookForm(label, url, List.of()), 0);
    }

    Opened open(AccessGrantor grantor, Webhook.Source source, WebhookForm form, long afterEvent) {
        String id = insert(grantor, source, form, afterEvent).getId();
        return new Opened(id, renewSecret(id));
    }

    /** Without a secret. */
    WebhookEntity insert(AccessGrantor grantor, Webhook.Source source, WebhookForm form, long afterEvent) {
        WebhookEntity webhook =
                new WebhookEntity(idGenerator.next(), source, form, grantor, afterEvent, clock.instant());
        webhookRepository.add(webhook);
        wakeAfterCommit();
        return webhook;
    }

    String renewSecret(String webhook) {
        return webhookSecretStore.renew(webhook);
    }

    /** Empty when it was deleted. */
    public Optional<Webhook> find(String webhook) {
        return webhookRepository.find(webhook).map(WebhookEntity::snapshot);
    }

    /** Queues a message; false, and nothing is stored, when the receiver is switched off or deleted. */
    public boolean add(String webhook, NewWebhookMessage message) {
        if (webhookRepository.lock(webhook).filter(WebhookEntity::isOn).isEmpty()) {
            return false;
        }
        webhookMessageRepository.add(webhook, List.of(message), clock.millis());
        wakeAfterCommit();
        return true;
    }

    /** The number of messages that the receiver has yet to take. */
    public long pending(String webhook) {
        return webhookMessageRepository.count(webhook, WebhookLogEntry.State.PENDING);
    }

    void wakeAfterCommit() {
        runner.wakeAfterCommit(WorkKind.WEBHOOKS);
    }
}
