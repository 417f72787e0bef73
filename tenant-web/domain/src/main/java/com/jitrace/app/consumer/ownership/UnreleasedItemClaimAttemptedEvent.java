package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.event.DomainEvent;

/** A buyer tried to register an item that the brand has not released, and knew its hidden code. */
public record UnreleasedItemClaimAttemptedEvent(String batch, int item, String product) implements DomainEvent {
    public static final String TYPE = "ownership.registered-unreleased";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return batch + "/" + item;
    }
}
