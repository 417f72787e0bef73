package com.jitrace.app.supply.part;

import com.jitrace.app.organisation.event.DomainEvent;

/** A supplier drew a batch of the codes that the account {@code grantedBy} had granted to it. */
public record CodesDrawnEvent(String batch, String supplierName, String grantedBy) implements DomainEvent {
    public static final String TYPE = "part.codes-drawn";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return batch;
    }
}
