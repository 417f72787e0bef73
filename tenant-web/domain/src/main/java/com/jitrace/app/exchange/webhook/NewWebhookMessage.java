package com.jitrace.app.exchange.webhook;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.event.StoredEvent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

/**
 * A message to send.
 *
 * @param type ASCII, at most 60 characters
 * @param key tells it from others of its type; a second message with the same key is dropped
 * @param headers besides those of Standard Webhooks; the Content-Type is JSON unless they name another
 */
public record NewWebhookMessage(String type, String key, String body, Map<String, String> headers) {
    public static final int BODY_BYTES_MAX = 4 << 20;

    public NewWebhookMessage {
        if (body.getBytes(StandardCharsets.UTF_8).length > BODY_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the message " + type + " " + key + " has more than " + BODY_BYTES_MAX + " bytes");
        }
    }

    static NewWebhookMessage of(StoredEvent event) {
        String body = JsonFactory.object()
                .add("type", event.type())
                .add("timestamp", Instant.ofEpochMilli(event.happenedAt()).toString())
                .add("number", event.number())
                .add("key", event.key())
                .add("data", JsonFactory.read(event.data()))
                .build()
                .toString();
        return new NewWebhookMessage(event.type(), event.key(), body, Map.of());
    }

    /** The same fact has the same id, also after a restore from a backup. */
    String id(String webhook) {
        return "msg_" + SecretTokens.sha256(webhook + " " + type + " " + key).substring(0, 32);
    }
}
