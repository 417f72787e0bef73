package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.event.DomainEvent;

/** A supplier named the day that it can keep; {@code orderedBy} is an account of the manufacturer. */
public record PartOrderPromisedEvent(
        String id, String supplierName, String number, String day, boolean late, String orderedBy)
        implements DomainEvent {
    public static final String TYPE = "part-order.promised";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
