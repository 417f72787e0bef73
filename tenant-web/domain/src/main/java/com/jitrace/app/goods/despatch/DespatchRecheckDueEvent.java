package com.jitrace.app.goods.despatch;

import com.jitrace.app.organisation.event.DomainEvent;

/** A despatch is to be compared again; {@code cause} tells one change from the next. */
public record DespatchRecheckDueEvent(String despatch, String cause) implements DomainEvent {
    public static final String TYPE = PRIVATE + "despatch.changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return despatch + " " + cause;
    }
}
