package com.jitrace.app.supply.hold;

import com.jitrace.app.organisation.event.DomainEvent;

/** A hold was lifted, or placed together with any others of the same decision. */
public record PartHoldChangedEvent(String hold, boolean lifted) implements DomainEvent {
    public static final String TYPE = "part.hold-changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return hold + " " + lifted;
    }
}
