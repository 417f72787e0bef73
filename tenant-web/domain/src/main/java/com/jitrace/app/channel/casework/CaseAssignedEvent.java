package com.jitrace.app.channel.casework;

import com.jitrace.app.organisation.event.DomainEvent;

/** A user gave a case to a colleague; {@code entry} is the number of that step. */
public record CaseAssignedEvent(long alert, String account, long entry) implements DomainEvent {
    public static final String TYPE = "case.assigned";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return String.valueOf(entry);
    }
}
