package com.jitrace.app.exchange.webhook;

import java.util.List;

/**
 * A message in a webhook's log. Times are milliseconds since 1970.
 *
 * @param dueAt of a pending message, the earliest time of its next attempt
 * @param attempts newest first
 */
public record WebhookLogEntry(
        String id, String type, State state, long createdAt, long dueAt, List<WebhookAttempt> attempts) {
    public enum State {
        PENDING,
        DELIVERED,
        FAILED
    }

    /** A test is not sent again. */
    public boolean isTest() {
        return type.equals(WebhookMessageRepository.TEST);
    }
}
