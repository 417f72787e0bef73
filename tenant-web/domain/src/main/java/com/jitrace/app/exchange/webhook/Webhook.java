package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.event.PublicEventTypes;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * An address that gets signed messages, or a group chat. Times are milliseconds since 1970, or 0.
 *
 * @param url of a chat, only its beginning
 * @param types of events, like "alert.raised" or "entry.*"; empty for all
 * @param grantor in whose name it reads
 * @param eventNumber the last event that was looked at
 * @param failures attempts that have failed since the last success
 */
public record Webhook(
        String id,
        Source source,
        String label,
        String url,
        List<String> types,
        AccessGrantor grantor,
        State state,
        long eventNumber,
        int failures,
        long failingSince,
        long deliveredAt,
        long pausedUntil,
        long leaseUntil,
        Optional<ChatSettings> chat) {
    /** Where its messages come from. */
    public enum Source {
        EVENTS,
        SUBSCRIPTION,
        /** For a group chat. */
        NOTIFICATIONS
    }

    public enum State {
        ON,
        /** An administrator switched it off. */
        OFF,
        /** The receiver answered 410. */
        GONE,
        /** No attempt has succeeded for more than three days. */
        FAILED,
        /** Its account or API key has lost the right to it. */
        ACCESS_ENDED
    }

    /** The rest of the address may hold a secret. */
    public String host() {
        return URI.create(url).getHost();
    }

    boolean wants(String type) {
        return types.isEmpty() || types.stream().anyMatch(one -> PublicEventTypes.matches(one, type));
    }
}
