package com.jitrace.app.supply.part;

import com.jitrace.app.organisation.event.DomainEvent;

/** A supplier, named by its party, may draw {@code codes} codes of a product in total. */
public record CodesGrantedEvent(String id, String supplier, String product, long codes) implements DomainEvent {
    public static final String TYPE = "part.codes-granted";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
