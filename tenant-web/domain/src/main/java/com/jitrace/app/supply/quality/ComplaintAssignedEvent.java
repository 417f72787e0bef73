package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.DomainEvent;

/** A colleague made this account the owner of a notice. */
public record ComplaintAssignedEvent(String id, String notice, String about, String owner) implements DomainEvent {
    public static final String TYPE = PRIVATE + "complaint-assigned";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
