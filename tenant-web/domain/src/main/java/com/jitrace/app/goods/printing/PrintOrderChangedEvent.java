package com.jitrace.app.goods.printing;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * A step of a print order, in the log of its brand.
 *
 * @param change tells it from other steps of the same kind
 * @param printer a partner's party, or ""
 */
public record PrintOrderChangedEvent(
        String change, String order, String batch, String printer, PrintOrder.PrintState state) implements DomainEvent {
    public static final String TYPE = "print-order.changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return change;
    }
}
