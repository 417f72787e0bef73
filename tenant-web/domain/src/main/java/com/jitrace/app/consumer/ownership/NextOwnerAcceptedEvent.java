package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * The next owner has accepted an invitation and waits for the hand-over.
 *
 * @param notAfter the invitation's end, which all its items share
 */
public record NextOwnerAcceptedEvent(String item, long notAfter) implements DomainEvent {
    public static final String TYPE = PRIVATE + "owner.taker-ready";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return item + ":" + notAfter;
    }
}
