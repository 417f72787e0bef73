package com.jitrace.app.goods.printing;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * Items that were released without a lot have got the one on their labels.
 *
 * @param lot its printed number
 * @param recalled whether the lot is recalled, so that these items now are too
 */
public record PrintedLotAssignedEvent(String id, String order, String lot, boolean recalled) implements DomainEvent {

    static final String TYPE = DomainEvent.PRIVATE + "print-order.lot-assigned";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
