package com.jitrace.app.web.rest.webhook;

import com.jitrace.app.exchange.webhook.WebhookAttempt;
import com.jitrace.app.exchange.webhook.WebhookLogEntry;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "A message and its attempts, newest first; times are milliseconds since 1970")
public record WebhookDelivery(
        @Schema(description = "Its header webhook-id") String id,
        String type,

        @Schema(description = "PENDING, DELIVERED or FAILED")
        String state,

        long createdAt,
        @Schema(description = "At the earliest") Optional<Long> nextAttemptAt,
        List<DeliveryAttempt> attempts) {
    public record DeliveryAttempt(
            long at,
            long millis,
            boolean succeeded,

            @Schema(description = "Of the answer; 0 without one")
            int status,

            @Schema(description = "Why there was no answer, like outbound.timeout, or that a chat refused it")
            String failure,

            @Schema(description = "The first 1,024 bytes") String answer) {
        static DeliveryAttempt of(WebhookAttempt attempt) {
            return new DeliveryAttempt(
                    attempt.at(),
                    attempt.millis(),
                    attempt.succeeded(),
                    attempt.status(),
                    attempt.failure(),
                    attempt.answer());
        }
    }

    static WebhookDelivery of(WebhookLogEntry message) {
        return new WebhookDelivery(
                message.id(),
                message.type(),
                message.state().name(),
                message.createdAt(),
                message.state() == WebhookLogEntry.State.PENDING ? Optional.of(message.dueAt()) : Optional.empty(),
                message.attempts().stream().map(DeliveryAttempt::of).toList());
    }
}
