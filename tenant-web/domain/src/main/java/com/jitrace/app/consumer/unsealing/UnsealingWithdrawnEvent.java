package com.jitrace.app.consumer.unsealing;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * The brand has said that an item is not opened after all.
 *
 * @param by the account
 * @param at in milliseconds since 1970
 */
public record UnsealingWithdrawnEvent(String batch, int item, String by, long at) implements DomainEvent {

    public static final String TYPE = "item.opened-withdrawn";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return batch + "/" + item + " " + at;
    }
}
