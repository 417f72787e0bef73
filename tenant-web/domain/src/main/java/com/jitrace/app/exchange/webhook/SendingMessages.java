package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.outbound.OutboundAnswer;
import com.jitrace.app.outbound.OutboundFailure;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Sends one message and stores what came of it. After a crash between the two it is sent again, with the same id. */
@ApplicationScoped
class SendingMessages {

    private static final Duration NOTIFIED_AFTER = Duration.ofMinutes(30);
    private static final int ANSWER_BYTES_MAX = 1_024;
    private static final int GONE = 410;

    private record Leased(MessageRows.Outgoing message, OutboundRequest request, long until) {}

    private record Tried(WebhookAttempt attempt, Optional<String> retryAfter) {}

    private final Databases databases;
    private final WebhookSecrets secrets;
    private final OutboundGuard guard;
    private final Events events;
    private final Clock clock;

    @Inject
    SendingMessages(Databases databases, WebhookSecrets secrets, OutboundGuard guard, Events events, Clock clock) {
        this.databases = databases;
        this.secrets = secrets;
        this.guard = guard;
        this.events = events;
        this.clock = clock;
    }

    /** False when no message is due, or another thread or web node is sending. */
    boolean sendNext(OrganisationId organisation, String id, Runnable beforeCall) {
        Optional<Leased> next = databases.of(
                organisation,
                session -> new WebhookRows(session)
                        .lock(id)
                        .filter(webhook -> webhook.isReady(clock.millis()))
                        .flatMap(webhook -> lease(session, webhook)));
        next.ifPresent(leased -> {
            beforeCall.run();
            Tried tried = post(leased.request());
            databases.of(organisation, session -> {
                new WebhookRows(session)
                        .lock(id)
                        .filter(webhook -> webhook.leaseUntil() == leased.until())
                        .ifPresent(webhook -> store(session, webhook, leased.message(), tried));
                return true;
            });
        });
        return next.isPresent();
    }

    /** Sends a message once and logs it; the webhook's state does not matter and does not change. */
    WebhookAttempt test(OrganisationId organisation, Webhook webhook, String key) {
        NewMessage message = NewMessage.of(new StoredEvent(0, MessageRows.TEST, key, clock.millis(), "{}"));
        MessageRows.Outgoing outgoing = new MessageRows.Outgoing(message.id(webhook.id()), message.body(), Map.of(), 0);
        WebhookAttempt attempt = post(databases.of(organisation, session -> secrets.signed(session, webhook, outgoing)))
                .attempt();
        return databases.of(organisation, session -> {
            if (new WebhookRows(session).lock(webhook.id()).isPresent()) {
                MessageRows messages = new MessageRows(session, webhook.id());
                messages.add(List.of(message), attempt.at());
                messages.tried(
                        outgoing.id(),
                        attempt,
                        attempt.succeeded() ? LoggedMessage.State.DELIVERED : LoggedMessage.State.FAILED,
                        attempt.at());
            }
            return attempt;
        });
    }

    private Optional<Leased> lease(Session session, Webhook webhook) {
        long until = WorkKind.WEBHOOKS.leaseEnd(clock.millis());
        Optional<MessageRows.Outgoing> next = new MessageRows(session, webhook.id()).next(clock.millis());
        if (next.isPresent()) {
            new WebhookRows(session).set(webhook.id(), "lease_until = ?", until);
        }
        return next.map(message -> new Leased(message, secrets.signed(session, webhook, message), until));
    }

    private Tried post(OutboundRequest request) {
        long at = clock.millis();
        try {
            OutboundAnswer answer =
                    guard.sendForExcerpt(request.limited(OutboundRequest.USUAL_TIMEOUT, ANSWER_BYTES_MAX));
            return new Tried(
                    new WebhookAttempt(
                            at,
                            clock.millis() - at,
                            answer.status(),
                            "",
                            answer.text().replaceAll("\\p{Cc}+", " ")),
                    answer.header("Retry-After"));
        } catch (OutboundFailure e) {
            return new Tried(
                    new WebhookAttempt(at, clock.millis() - at, 0, e.reason().textKey(), ""), Optional.empty());
        }
    }

    private void store(Session session, Webhook webhook, MessageRows.Outgoing message, Tried tried) {
        if (tried.attempt().succeeded()) {
            new MessageRows(session, webhook.id())
                    .tried(message.id(), tried.attempt(), LoggedMessage.State.DELIVERED, clock.millis());
            new WebhookRows(session)
                    .set(
                            webhook.id(),
                            "lease_until = 0, failures = 0, failing_since = 0, delivered_at = ?",
                            clock.millis());
        } else {
            storeFailure(session, webhook, message, tried);
        }
    }

    private void storeFailure(Session session, Webhook webhook, MessageRows.Outgoing message, Tried tried) {
        long now = clock.millis();
        int status = tried.attempt().status();
        long since = webhook.failingSince() == 0 ? now : webhook.failingSince();
        Duration pause = RetrySchedule.ofReceiver(status, tried.retryAfter(), webhook.failures(), clock.instant());
        new WebhookRows(session)
                .set(
                        webhook.id(),
                        "lease_until = 0, failures = failures + 1, failing_since = ?, paused_until = ?",
                        since,
                        now + pause.toMillis());
        MessageRows messages = new MessageRows(session, webhook.id());
        Optional<Duration> retry = RetrySchedule.ofMessage(message.id(), message.attempts());
        if (status == GONE || now - since >= RetrySchedule.FAILING_MAX.toMillis()) {
            messages.tried(message.id(), tried.attempt(), LoggedMessage.State.PENDING, now);
            switchOff(session, webhook, status == GONE ? Webhook.State.GONE : Webhook.State.FAILED);
        } else if (retry.isEmpty()) {
            messages.tried(message.id(), tried.attempt(), LoggedMessage.State.FAILED, now);
            publish(session, webhook, WebhookFailed.Kind.GIVEN_UP);
        } else {
            messages.tried(
                    message.id(),
                    tried.attempt(),
                    LoggedMessage.State.PENDING,
                    now + retry.get().toMillis());
            if (now - since >= NOTIFIED_AFTER.toMillis()) {
                publish(session, webhook, WebhookFailed.Kind.FAILING);
            }
        }
    }

    void switchOff(Session session, Webhook webhook, Webhook.State why) {
        new WebhookRows(session).set(webhook.id(), "state = ?", why.name());
        publish(session, webhook, WebhookFailed.Kind.SWITCHED_OFF);
    }

    private void publish(Session session, Webhook webhook, WebhookFailed.Kind kind) {
        events.publish(session, new WebhookFailed(webhook.id(), webhook.label(), kind, clock.millis()));
    }
}
