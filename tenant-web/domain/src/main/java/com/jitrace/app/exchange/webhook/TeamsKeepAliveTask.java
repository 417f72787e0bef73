package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;

/** Sends a message to a quiet Teams chat, because Microsoft may switch off a workflow that nothing has triggered for 90 days. */
@ApplicationScoped
class TeamsKeepAliveTask implements ScheduledTask {
    /** Shorter than messages are kept, so that one which failed still counts. */
    static final Duration QUIET_MAX = Duration.ofDays(28);

    private final Databases databases;
    private final WebhookRepository webhookRepository;
    private final WebhookMessageQueue webhookMessageQueue;
    private final ChatNotificationListener chatNotificationListener;
    private final Clock clock;

    @Inject
    TeamsKeepAliveTask(
            Databases databases,
            WebhookRepository webhookRepository,
            WebhookMessageQueue webhookMessageQueue,
            ChatNotificationListener chatNotificationListener,
            Clock clock) {
        this.databases = databases;
        this.webhookRepository = webhookRepository;
        this.webhookMessageQueue = webhookMessageQueue;
        this.chatNotificationListener = chatNotificationListener;
        this.clock = clock;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> webhookRepository.lastUseOfTeamsChats().values().stream()
                .map(lastUse -> lastUse + QUIET_MAX.toMillis())
                .reduce(NEVER, Math::min);
    }

    @Override
    public void run(OrganisationId organisation) {
        databases.inTransaction(organisation, () -> {
            webhookRepository.lastUseOfTeamsChats().forEach(this::sendIfQuiet);
            return true;
        });
    }

    /** The message is named after the last use, so two web nodes add only one. */
    private void sendIfQuiet(String webhook, long lastUse) {
        if (lastUse + QUIET_MAX.toMillis() <= clock.millis()) {
            webhookRepository
                    .lock(webhook)
                    .flatMap(WebhookEntity::getChat)
                    .ifPresent(chat -> webhookMessageQueue.add(
                            webhook, chatNotificationListener.keepAlive(webhook, chat, Long.toString(lastUse))));
        }
    }
}
