package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.DomainEvent;

/** A manufacturer sent a notice to a supplier, named by its party; {@code due} is a day like 2027-01-31. */
public record QualityClaimSentEvent(String claim, String notice, String supplier, String due) implements DomainEvent {
    public static final String TYPE = "quality.claim-sent";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return claim;
    }
}
