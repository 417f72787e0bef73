package com.jitrace.app.channel.alert;

import com.jitrace.app.organisation.event.DomainEvent;

/** An alert was opened, or its signs have grown stronger; {@code partner} is a party's id or "". */
public record AlertRaisedEvent(long alert, String kind, String strength, String partner) implements DomainEvent {
    public static final String TYPE = "alert.raised";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return alert + " " + strength;
    }
}
