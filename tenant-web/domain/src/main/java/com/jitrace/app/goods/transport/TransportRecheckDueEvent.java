package com.jitrace.app.goods.transport;

import com.jitrace.app.organisation.event.DomainEvent;

/** A transport is to be compared with the steps of its goods, now that it has so many points. */
public record TransportRecheckDueEvent(String transport, int points) implements DomainEvent {
    static final String TYPE = PRIVATE + "transport.changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return transport + " " + points;
    }
}
