package com.jitrace.app.goods.arrival;

import com.jitrace.app.organisation.event.DomainEvent;

/** The brand has said that goods have reached this party, or whether it records receipts. */
public record DeliveriesConfirmedEvent(String id, String partner) implements DomainEvent {
    public static final String TYPE = "private.deliveries-confirmed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
