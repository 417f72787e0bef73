package com.jitrace.app.extension.ruleset;

import com.jitrace.app.organisation.event.DomainEvent;

/** A version of the brand's pack file is in force. */
public record RuleSetAppliedEvent(int version) implements DomainEvent {
    public static final String TYPE = DomainEvent.PRIVATE + "rules.applied";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return String.valueOf(version);
    }
}
