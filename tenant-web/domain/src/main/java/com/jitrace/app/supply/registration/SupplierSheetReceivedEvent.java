package com.jitrace.app.supply.registration;

import com.jitrace.app.organisation.event.DomainEvent;

/** A supplier has sent new parts with the link of an order. */
public record SupplierSheetReceivedEvent(String batch, String supplierName, String order) implements DomainEvent {
    public static final String TYPE = PRIVATE + "part.sheet-received";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return batch;
    }
}
