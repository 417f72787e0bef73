package com.jitrace.app.organisation.event;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;

/**
 * An event in an organisation's log.
 *
 * @param number ascending in the order in which events became visible, with gaps
 * @param happenedAt when it was written, in milliseconds since 1970
 * @param data the components of its record, as a JSON object
 */
public record StoredEvent(long number, String type, String key, long happenedAt, String data) {
    private static final Jsonb JSON = JsonbBuilder.create();

    public <E extends DomainEvent> E as(Class<E> record) {
        return JSON.fromJson(data, record);
    }

    static String dataOf(DomainEvent event) {
        return JSON.toJson(event);
    }
}
