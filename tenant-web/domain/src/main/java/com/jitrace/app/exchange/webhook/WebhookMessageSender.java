package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.outbound.OutboundException;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundRequest;
import com.jitrace.app.outbound.OutboundResponse;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends one message, or a chat's backlog as one, and stores what came of it. After a crash between the two it is sent again, with the same id. */
@ApplicationScoped
class WebhookMessageSender {

    private static final Duration NOTIFIED_AFTER = Duration.ofMinutes(30);
    private static final int ANSWER_BYTES_MAX = 1_024;
    private static final int GONE = 410;
    private static final String CHAT_REFUSED = "webhook.chat-refused";

    /** More than fit into one message of a chat. */
    private static final int MERGED_MAX = 50;

    private record Call(
            List<WebhookMessageRepository.Outgoing> messages,
            OutboundRequest request,
            Optional<ChatCredentials> chat) {}

    private record Leased(Call call, Instant until) {}

    /** @param status as it counts for the pause: 429 also for a chat that says so in its body */
    private record Tried(WebhookAttempt attempt, int status, Optional<String> retryAfter) {}

    private final Databases databases;
    private final WebhookSecretStore webhookSecretStore;
    private final OutboundGuard guard;
    private final EventPublisher eventPublisher;
    private final ChatCredentialStore chatCredentialStore;
    private final Clock clock;
    private final WebhookMessageRepository webhookMessageRepository;
    private final WebhookRepository webhookRepository;
    private final WebNode webNode;
    private final HeartbeatWorker heartbeatWorker;

    @Inject
    WebhookMessageSender(
            Databases databases,
            WebhookSecretStore webhookSecretStore,
            OutboundGuard guard,
            EventPublisher eventPublisher,
            ChatCredentialStore chatCredentialStore,
            Clock clock,
            WebhookMessageRepository webhookMessageRepository,
            WebhookRepository webhookRepository,
            WebNode webNode,
            HeartbeatWorker heartbeatWorker) {
        this.heartbeatWorker = heartbeatWorker;
        this.webNode = webNode;
        this.databases = databases;
        this.webhookSecretStore = webhookSecretStore;
        this.guard = guard;
        this.eventPublisher = eventPublisher;
        this.chatCredentialStore = chatCredentialStore;
        this.clock = clock;
        this.webhookMessageRepository = webhookMessageRepository;
        this.webhookRepository = webhookRepository;
    }

    /** False when no message is due, or another thread or web node is sending. */
    boolean sendNext(OrganisationId organisation, String id, Runnable beforeCall) {
        Optional<Leased> next = databases.inTransaction(
                organisation,
                () -> webhookRepository
                        .lock(id)
                        .filter(webhook -> webhook.isReady(clock.instant(), heartbeatWorker.silentNodes()))
                        .flatMap(webhook -> lease(webhook)));
        next.ifPresent(leased -> {
            beforeCall.run();
            Tried tried = post(leased.call());
            databases.inTransaction(organisation, () -> {
                webhookRepository
                        .lock(id)
                        .filter(webhook -> webhook.isLeasedUntil(leased.until()))
                        .ifPresent(webhook -> store(webhook, leased.call().messages(), tried));
                return true;
            });
        });
        return next.isPresent();
    }

    /** Sends a message once and logs it; the webhook's state does not matter and does not change. */
    WebhookAttempt test(OrganisationId organisation, Webhook webhook, NewWebhookMessage message) {
        WebhookMessageRepository.Outgoing outgoing =
                new WebhookMessageRepository.Outgoing(message.id(webhook.id()), message.body(), Map.of(), 0, "");
        WebhookAttempt attempt = post(databases.inTransaction(organisation, () -> call(webhook, List.of(outgoing))))
                .attempt();
        return databases.inTransaction(organisation, () -> {
            if (webhookRepository.lock(webhook.id()).isPresent()) {

                webhookMessageRepository.add(webhook.id(), List.of(message), attempt.at());
                webhookMessageRepository.tried(
                        outgoing.id(),
                        attempt,
                        attempt.succeeded() ? WebhookLogEntry.State.DELIVERED : WebhookLogEntry.State.FAILED,
                        attempt.at());
            }
            return attempt;
        });
    }

    private Optional<Leased> lease(WebhookEntity stored) {
        Webhook webhook = stored.snapshot();
        Instant until = Instant.ofEpochMilli(WorkKind.WEBHOOKS.leaseEnd(clock.millis()));
        List<WebhookMessageRepository.Outgoing> due = webhookMessageRepository.due(
                webhook.id(), clock.millis(), webhook.chat().isPresent() ? MERGED_MAX : 1);
        if (due.isEmpty()) {
            return Optional.empty();
        }
        stored.lease(webNode, until);
        return Optional.of(new Leased(call(webhook, due), until));
    }

    private Call call(Webhook webhook, List<WebhookMessageRepository.Outgoing> due) {
        if (webhook.chat().isEmpty()) {
            return new Call(due, webhookSecretStore.signed(webhook, due.getFirst()), Optional.empty());
        }
        ChatCredentials chat =
                chatCredentialStore.open(webhookRepository.find(webhook.id()).orElseThrow());
        // a chat refuses a whole message for one link or phrase, so what it has refused is retried alone
        long mergeable = due.stream()
                .takeWhile(message -> !message.failure().equals(CHAT_REFUSED))
                .count();
        List<String> texts = due.stream()
                .limit(Math.max(1, mergeable))
                .map(WebhookMessageRepository.Outgoing::body)
                .toList();
        int count = chat.fitting(texts);
        return new Call(
                due.subList(0, count), chat.request(texts.subList(0, count), clock.instant()), Optional.of(chat));
    }

    private Tried post(Call call) {
        long at = clock.millis();
        try {
            OutboundResponse answer =
                    guard.sendForExcerpt(call.request().limited(OutboundRequest.USUAL_TIMEOUT, ANSWER_BYTES_MAX));
            String text =
                    call.chat().map(chat -> chat.withoutSecrets(answer.text())).orElseGet(answer::text);
            Optional<ChatServiceKind> format = call.chat().map(ChatCredentials::format);
            Optional<Duration> pause = format.flatMap(chat -> chat.askedPause(answer));
            String refusal = format.filter(chat -> chat.refuses(answer)).isPresent() ? CHAT_REFUSED : "";
            return new Tried(
                    new WebhookAttempt(
                            at,
                            clock.millis() - at,
                            answer.status(),
                            pause.isPresent() ? "webhook.chat-too-fast" : refusal,
                            text.replaceAll("\\p{Cc}+", " ")),
                    pause.isPresent() ? WebhookRetrySchedule.TOO_MANY_REQUESTS : answer.status(),
                    pause.map(asked -> Long.toString(asked.toSeconds())).or(() -> answer.header("Retry-After")));
        } catch (OutboundException e) {
            return new Tried(
                    new WebhookAttempt(at, clock.millis() - at, 0, e.reason().textKey(), ""), 0, Optional.empty());
        }
    }

    private void store(WebhookEntity webhook, List<WebhookMessageRepository.Outgoing> messages, Tried tried) {

        if (tried.attempt().succeeded()) {
            messages.forEach(message -> webhookMessageRepository.tried(
                    message.id(), tried.attempt(), WebhookLogEntry.State.DELIVERED, clock.millis()));
            webhook.noteDelivery(clock.instant());
        } else {
            storeFailure(webhook, messages, tried);
        }
        if (webhook.getChat().isPresent()) {
            webhook.pauseAtLeastUntil(clock.instant().plus(ChatCredentials.PAUSE));
        }
    }

    private void storeFailure(WebhookEntity webhook, List<WebhookMessageRepository.Outgoing> failed, Tried tried) {
        long now = clock.millis();
        int status = tried.status();
        Duration pause =
                WebhookRetrySchedule.ofReceiver(status, tried.retryAfter(), webhook.getFailures(), clock.instant());
        Duration failing = webhook.noteFailure(Instant.ofEpochMilli(now), pause);

        if (status == GONE || failing.compareTo(WebhookRetrySchedule.FAILING_MAX) >= 0) {
            failed.forEach(message ->
                    webhookMessageRepository.tried(message.id(), tried.attempt(), WebhookLogEntry.State.PENDING, now));
            switchOff(webhook, status == GONE ? Webhook.State.GONE : Webhook.State.FAILED);
            return;
        }
        for (WebhookMessageRepository.Outgoing message : failed) {
            // by the first one's id, so that messages which went as one return as one
            Optional<Duration> retry =
                    WebhookRetrySchedule.ofMessage(failed.getFirst().id(), message.attempts());
            if (retry.isEmpty()) {
                webhookMessageRepository.tried(message.id(), tried.attempt(), WebhookLogEntry.State.FAILED, now);
                publish(webhook, WebhookFailedEvent.Kind.GIVEN_UP);
            } else {
                webhookMessageRepository.tried(
                        message.id(),
                        tried.attempt(),
                        WebhookLogEntry.State.PENDING,
                        now + retry.get().toMillis());
                if (failing.compareTo(NOTIFIED_AFTER) >= 0) {
                    publish(webhook, WebhookFailedEvent.Kind.FAILING);
                }
            }
        }
    }

    void switchOff(WebhookEntity webhook, Webhook.State why) {
        webhook.switchOff(why);
        publish(webhook, WebhookFailedEvent.Kind.SWITCHED_OFF);
    }

    private void publish(WebhookEntity webhook, WebhookFailedEvent.Kind kind) {
        eventPublisher.publish(new WebhookFailedEvent(webhook.getId(), webhook.getLabel(), kind, clock.millis()));
    }
}
