package com.jitrace.app.exchange.webhook;

/**
 * One try to send a message.
 *
 * @param at its beginning, in milliseconds since 1970
 * @param status of the answer, or 0 without one
 * @param failure without an answer, or for a chat's error in its body, the key of the text that says why; else ""
 * @param answer the beginning of its body
 */
public record WebhookAttempt(long at, long millis, int status, String failure, String answer) {
    public boolean succeeded() {
        return status >= 200 && status < 300 && failure.isEmpty();
    }
}
