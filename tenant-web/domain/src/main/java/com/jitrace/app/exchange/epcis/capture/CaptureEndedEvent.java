package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.event.DomainEvent;

/** A capture of EPCIS events has ended; {@code startedBy} is an account. */
public record CaptureEndedEvent(String capture, boolean success, int stored, int moved, int waiting, String startedBy)
        implements DomainEvent {
    public static final String TYPE = "capture.ended";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return capture;
    }
}
