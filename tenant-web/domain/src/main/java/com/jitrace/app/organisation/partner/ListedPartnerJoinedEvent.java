package com.jitrace.app.organisation.partner;

import com.jitrace.app.organisation.event.DomainEvent;

/** In the brand's log: a partner that was only listed has got an organisation, which lacks what was delivered to others with their shipments. */
public record ListedPartnerJoinedEvent(String party) implements DomainEvent {
    public static final String TYPE = PRIVATE + "partner.joined";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return party;
    }
}
