package com.jitrace.app.supply.link;

import com.jitrace.app.organisation.event.DomainEvent;

/** A shipment to a manufacturer could not be completed, so its sale is undone; {@code sentBy} is an account. */
public record SupplyShipmentFailedEvent(String shipment, String customerName, String sentBy) implements DomainEvent {
    public static final String TYPE = "supply.failed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return shipment;
    }
}
