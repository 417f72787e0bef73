package com.jitrace.app.exchange.webhook;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Lets administrators send a test, and logged messages again under their ids. Each answer is empty when there is no such webhook. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class WebhookResendService {
    /** A test holds a thread of the server until the receiver answers. */
    private static final MemoryWorkSlots TESTS = new MemoryWorkSlots("webhook tests", 8, 2_000);

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final TeamService teamService;
    private final WebhookMessageQueue webhookMessageQueue;
    private final WebhookMessageSender webhookMessageSender;
    private final ChatNotificationListener chats;
    private final WebhookMessageRepository webhookMessageRepository;
    private final WebhookRepository webhookRepository;

    @Inject
    WebhookResendService(
            UnitOfWork unitOfWork,
            Databases databases,
            TeamService teamService,
            WebhookMessageQueue webhookMessageQueue,
            WebhookMessageSender webhookMessageSender,
            ChatNotificationListener chats,
            WebhookMessageRepository webhookMessageRepository,
            WebhookRepository webhookRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.teamService = teamService;
        this.webhookMessageQueue = webhookMessageQueue;
        this.webhookMessageSender = webhookMessageSender;
        this.chats = chats;
        this.webhookMessageRepository = webhookMessageRepository;
        this.webhookRepository = webhookRepository;
    }

    public Optional<WebhookAttempt> test(String webhook) {
        OrganisationId self = teamService.leader().organisation();
        return databases
                .readOnly(self, () -> webhookMessageQueue.find(webhook))
                .map(found -> TESTS.work(() -> webhookMessageSender.test(self, found, testMessage(found))));
    }

    private NewWebhookMessage testMessage(Webhook webhook) {
        String key = unitOfWork.newId();
        return webhook.chat()
                .map(chat -> chats.test(webhook.id(), chat, key))
                .orElseGet(() -> NewWebhookMessage.of(
                        new StoredEvent(0, WebhookMessageRepository.TEST, key, unitOfWork.now(), "{}")));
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
        return databases.inTransaction(
                teamService.leader().organisation(),
                () -> webhookRepository.lock(webhook).map(found -> {
                    found.endPause();
                    webhookMessageQueue.wakeAfterCommit();
                    return requeueMessages.getAsLong();
                }));
    }
}
