package com.jitrace.app.goods.supplied;

import com.jitrace.app.organisation.event.DomainEvent;

/** Items of this batch went to a manufacturer, or came back from one. */
public record SupplyLinksChangedEvent(String id, String batch) implements DomainEvent {
    public static final String TYPE = "supply.links-changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
