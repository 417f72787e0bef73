package com.jitrace.app.consumer.service;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * In the brand's log: a workshop has reported the sale of an item that it had in hand.
 *
 * @param item like 7F3KQ #12
 * @param workshop its name
 */
public record WorkshopSaleReportedEvent(long submission, String item, String workshop) implements DomainEvent {
    public static final String TYPE = "private.workshop-sale-reported";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return String.valueOf(submission);
    }
}
