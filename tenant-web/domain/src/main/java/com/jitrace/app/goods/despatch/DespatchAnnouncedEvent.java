package com.jitrace.app.goods.despatch;

import com.jitrace.app.organisation.event.DomainEvent;

/** A despatch to this organisation has become known; {@code sender} is a party. */
public record DespatchAnnouncedEvent(String despatch, String number, String sender) implements DomainEvent {
    @Override
    public String type() {
        return "despatch.announced";
    }

    @Override
    public String key() {
        return despatch;
    }
}
