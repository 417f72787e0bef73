package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.event.DomainEvent;

/** A gate saw the code of a part that is in stock or built in; {@code sender} is the party that delivered the first one, or "". */
public record PartCameTwiceEvent(String scan, String batch, int item, String sender, String region, int times)
        implements DomainEvent {
    public static final String TYPE = "part.came-twice";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return scan;
    }
}
