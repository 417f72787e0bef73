package com.jitrace.app.consumer.service;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * A workshop has written into an item's service book.
 *
 * @param item like 7F3KQ/12
 */
public record ServiceBookEntryAddedEvent(String id, String item, String party) implements DomainEvent {
    public static final String TYPE = "service.recorded";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
