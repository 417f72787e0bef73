package com.jitrace.app.supply.consent;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * In the maker's log: a customer, or one of its own, has recalled supplied items.
 *
 * @param recalledAt milliseconds since 1970
 * @param summary the names of product, sender and customer
 */
public record CustomerRecalledSuppliedItemsEvent(String consent, long recalledAt, String summary)
        implements DomainEvent {
    public static final String TYPE = "supply.customer-recalled";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return consent + " " + recalledAt;
    }
}
