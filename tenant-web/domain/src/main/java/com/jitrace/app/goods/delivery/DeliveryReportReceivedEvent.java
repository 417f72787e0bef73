package com.jitrace.app.goods.delivery;

import com.jitrace.app.organisation.event.DomainEvent;

/** A receiver's report has reached the sender: {@code kind} is MISSING or DAMAGED, and {@code first} to {@code last} are items of the batch. */
public record DeliveryReportReceivedEvent(
        String report, String kind, String receiver, String batch, int first, int last) implements DomainEvent {
    public static final String TYPE = "delivery.report-received";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return report;
    }
}
