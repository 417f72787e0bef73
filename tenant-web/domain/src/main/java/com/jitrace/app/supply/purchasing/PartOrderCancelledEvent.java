package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.event.DomainEvent;

/** A manufacturer cancelled what was not delivered of an order. */
public record PartOrderCancelledEvent(String id, String supplier, String product, String number)
        implements DomainEvent {
    public static final String TYPE = "part-order.cancelled";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
