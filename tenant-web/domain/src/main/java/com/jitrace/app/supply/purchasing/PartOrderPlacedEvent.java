package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.event.DomainEvent;

/** A manufacturer ordered parts from a supplier, named by its party; {@code due} is a day like 2027-01-31. */
public record PartOrderPlacedEvent(String id, String supplier, String product, String number, int pieces, String due)
        implements DomainEvent {
    public static final String TYPE = "part-order.placed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
