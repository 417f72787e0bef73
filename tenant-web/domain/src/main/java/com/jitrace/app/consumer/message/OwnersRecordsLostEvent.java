package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.event.DomainEvent;

/** A restore has lost entries, so each owner should look at their items. */
public record OwnersRecordsLostEvent(long restoredAt) implements DomainEvent {
    static final String TYPE = PRIVATE + "owner.records-lost";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return Long.toString(restoredAt);
    }
}
