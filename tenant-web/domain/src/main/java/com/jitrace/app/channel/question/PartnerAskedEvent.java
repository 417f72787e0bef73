package com.jitrace.app.channel.question;

import com.jitrace.app.organisation.event.DomainEvent;

/** This brand asked the partner of an alert. */
public record PartnerAskedEvent(String question, long alert) implements DomainEvent {
    public static final String TYPE = "case.question-asked";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return question;
    }
}
