package com.jitrace.app.exchange.webhook;

import com.jitrace.app.limit.Slots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Lets administrators send a test, and logged messages again under their ids. Each answer is empty when there is no such webhook. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ResendingMessages {
    /** A test holds a thread of the server until the receiver answers. */
    private static final Slots TESTS = new Slots("webhook tests", 8, 2_000);

    private final UnitOfWork unitOfWork;
    private final Team team;
    private final MessageQueue queue;
    private final SendingMessages sending;
    private final ChatNotificationListener chats;
    private final WebhookMessageRepository webhookMessageRepository;
    private final WebhookRepository webhookRepository;

    @Inject
    ResendingMessages(
            UnitOfWork unitOfWork,
            Team team,
            MessageQueue queue,
            SendingMessages sending,
            ChatNotificationListener chats,
            WebhookMessageRepository webhookMessageRepository,
            WebhookRepository webhookRepository) {
        this.unitOfWork = unitOfWork;
        this.team = team;
        this.queue = queue;
        this.sending = sending;
        this.chats = chats;
        this.webhookMessageRepository = webhookMessageRepository;
        this.webhookRepository = webhookRepository;
    }

    public Optional<WebhookAttempt> test(String webhook) {
        OrganisationId self = team.leader().organisation();
        return unitOfWork
                .readDatabaseOf(self, () -> queue.find(webhook))
                .map(found -> TESTS.work(() -> sending.test(self, found, testMessage(found))));
    }

    private NewMessage testMessage(Webhook webhook) {
        String key = unitOfWork.newId();
        return webhook.chat()
                .map(chat -> chats.test(webhook.id(), chat, key))
                .orElseGet(() ->
                        NewMessage.of(new StoredEvent(0, WebhookMessageRepository.TEST, key, unitOfWork.now(), "{}")));
    }

    /** Returns the number of messages that were queued. */
    public Optional<Long> replay(String webhook, String message) {
        return requeue(webhook, () -> webhookMessageRepository.requeueOne(webhook, message, unitOfWork.now()));
    }

    /** Those that were first queued in this time, in milliseconds since 1970. */
    public Optional<Long> replayBetween(String webhook, long from, long until) {
        return requeue(
                webhook, () -> webhookMessageRepository.requeueCreatedBetween(webhook, from, until, unitOfWork.now()));
    }

    public Optional<Long> replayUndelivered(String webhook) {
        return requeue(webhook, () -> webhookMessageRepository.requeueUndelivered(webhook, unitOfWork.now()));
    }

    private Optional<Long> requeue(String webhook, LongSupplier requeueMessages) {
        return unitOfWork.inDatabaseOf(
                team.leader().organisation(),
                () -> webhookRepository.lock(webhook).map(found -> {
                    webhookRepository.endPause(webhook);
                    queue.wakeAfterCommit();
                    return requeueMessages.getAsLong();
                }));
    }
}
