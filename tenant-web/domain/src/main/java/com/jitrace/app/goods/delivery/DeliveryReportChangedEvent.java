package com.jitrace.app.goods.delivery;

import com.jitrace.app.organisation.event.DomainEvent;

/** This organisation made a report of missing or damaged pieces, asked them back, or closed the report. */
public record DeliveryReportChangedEvent(String report, long changedAt) implements DomainEvent {
    public static final String TYPE = "delivery.report-changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return report + " " + changedAt;
    }
}
