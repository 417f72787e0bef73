package com.jitrace.app.organisation.partner;

import com.jitrace.app.organisation.event.DomainEvent;

/** The brand has added a partner as its workshop. */
public record WorkshopAdmittedEvent(String party) implements DomainEvent {
    public static final String TYPE = PRIVATE + "workshop.admitted";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return party;
    }
}
