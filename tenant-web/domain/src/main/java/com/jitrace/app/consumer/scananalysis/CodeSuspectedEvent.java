package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.event.DomainEvent;

/** A code was checked, and its score is at or above the brand's threshold; {@code level} is ALERT, AMBER or RED. */
public record CodeSuspectedEvent(String batch, int item, int checks, int points, String level) implements DomainEvent {
    public static final String TYPE = "check.code-suspected";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return batch + "/" + item + " " + checks + " " + points;
    }
}
