package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.DomainEvent;

/** A supplier accepted or declined a claim; {@code sentBy} is an account of the manufacturer. {@code corrections} counts the answers that this one replaces. */
public record ClaimAnsweredEvent(
        String claim, String notice, String supplierName, boolean accepted, String sentBy, int corrections)
        implements DomainEvent {
    public static final String TYPE = "quality.claim-answered";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return corrections == 0 ? claim : claim + "-" + corrections;
    }
}
