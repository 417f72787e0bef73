package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.event.DomainEvent;

/** A second source has checked the item at the place of a sighting, which is itself published only once. */
public record SightingCorroboratedEvent(SuspiciousCheckEvent sighting) implements DomainEvent {
    public static final String TYPE = "private.sighting-confirmed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return sighting.key();
    }
}
