package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.event.DomainEvent;

/** A consumer reported a problem. */
public record ReportReceivedEvent(String report, String kind) implements DomainEvent {
    public static final String TYPE = "report.received";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return report;
    }
}
