package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.event.DomainEvent;

/** A user closed some reports at once; {@code first} is the id of one of them. */
public record ReportsClosedEvent(String first, int reports, long closedAt) implements DomainEvent {
    public static final String TYPE = "report.closed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return first + " " + closedAt;
    }
}
