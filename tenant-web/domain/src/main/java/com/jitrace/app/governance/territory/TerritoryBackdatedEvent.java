package com.jitrace.app.governance.territory;

import com.jitrace.app.organisation.event.DomainEvent;
import java.util.List;

/**
 * A brand has given a partner a territory that began in the past.
 *
 * @param from milliseconds since 1970
 */
public record TerritoryBackdatedEvent(String id, String party, List<String> areas, long from) implements DomainEvent {
    public static final String TYPE = "private.territory-backdated";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
