package com.jitrace.app.channel.casework;

import com.jitrace.app.organisation.event.DomainEvent;

/** A user decided on an alert. */
public record CaseDecidedEvent(long alert, String decision) implements DomainEvent {
    public static final String TYPE = "case.decided";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return String.valueOf(alert);
    }
}
