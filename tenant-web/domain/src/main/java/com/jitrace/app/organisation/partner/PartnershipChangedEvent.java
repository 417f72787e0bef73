package com.jitrace.app.organisation.partner;

import com.jitrace.app.organisation.event.DomainEvent;

/** In the brand's log: a partnership has a new state. {@code change} is a random id. */
public record PartnershipChangedEvent(String change, String party, PartnershipState state, boolean byPartner)
        implements DomainEvent {
    public static final String TYPE = "partnership.changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return change;
    }
}
