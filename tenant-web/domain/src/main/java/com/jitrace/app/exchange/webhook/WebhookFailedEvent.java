package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.event.DomainEvent;
import java.time.Duration;

/** A webhook needs an administrator. It is private, because a message about a failed message could fail without end. */
public record WebhookFailedEvent(String webhook, String label, Kind kind, long at) implements DomainEvent {
    public static final String TYPE = PRIVATE + "webhook.failed";

    public enum Kind {
        FAILING,
        GIVEN_UP,
        SWITCHED_OFF
    }

    @Override
    public String type() {
        return TYPE;
    }

    /** Failures are told once a day. */
    @Override
    public String key() {
        return webhook + " " + kind + " "
                + (kind == Kind.SWITCHED_OFF ? at : Duration.ofMillis(at).toDays());
    }
}
