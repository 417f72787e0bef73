package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * Values that were in a product's public sheet are no longer in it.
 *
 * @param id the same for all products of one change of the brand's fields, so that the brand is told once
 * @param product the name of one of these products
 */
public record ProductValuesWithdrawnEvent(String id, String product) implements DomainEvent {
    static final String TYPE = DomainEvent.PRIVATE + "product.values-withdrawn";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
