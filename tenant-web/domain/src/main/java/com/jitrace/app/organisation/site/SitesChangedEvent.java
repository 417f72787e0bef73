package com.jitrace.app.organisation.site;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * The organisation has added, changed or closed sites.
 *
 * @param change a random id of this change
 */
public record SitesChangedEvent(String change, int sites) implements DomainEvent {
    public static final String TYPE = "sites.changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return change;
    }
}
