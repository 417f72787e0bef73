package com.jitrace.app.consumer.dispute;

import com.jitrace.app.organisation.event.DomainEvent;

/** A buyer says that they bought an item new, and asks the brand to decide. */
public record DisputeOpenedEvent(String id, String batch, int item) implements DomainEvent {
    public static final String TYPE = "ownership.dispute-opened";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
