package com.jitrace.app.goods.despatch;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * The differences of a despatch have changed.
 *
 * @param differences how many there are now
 * @param opened whether there were none before
 */
public record DespatchDifferencesChangedEvent(
        String despatch, String number, String partner, int differences, boolean opened, int revision)
        implements DomainEvent {
    public static final String DIFFERS = "despatch.differs";

    @Override
    public String type() {
        return differences > 0 ? DIFFERS : "despatch.mended";
    }

    @Override
    public String key() {
        return despatch + " " + revision;
    }
}
