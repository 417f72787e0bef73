package com.jitrace.app.consumer.unsealing;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * An item's hidden code was used for the first time.
 *
 * @param partner that had the item, or ""
 * @param day at its place
 * @param area a city, region or country; or ""
 * @param at in milliseconds since 1970
 */
public record ItemOpenedEvent(String batch, int item, String product, String partner, String day, String area, long at)
        implements DomainEvent {

    public static final String TYPE = "item.opened";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return batch + "/" + item + " " + at;
    }
}
