package com.jitrace.app.goods.transport;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * What does not fit about a {@link Transport} has changed; with both distances 0, all fits again.
 *
 * @param first whether all fitted before
 */
public record TransportPlausibilityChangedEvent(String transport, int points, int jumpKm, int receiptKm, boolean first)
        implements DomainEvent {
    public static final String TYPE = PRIVATE + "transport.judged";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return transport + " " + points + " " + jumpKm + " " + receiptKm;
    }
}
