package com.jitrace.app.consumer.tap;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * The taps of an item's tag suggest a copy.
 *
 * @param counter the highest that was seen
 * @param chips how many have signed with the item's keys
 * @param reused taps whose counter was seen before, at most one an hour
 * @param invalid taps with a wrong signature, at most one an hour
 * @param skipped the longest run of reads that never reached the server, if it is unusually long; else 0
 */
public record TagDoubtedEvent(String batch, int item, int counter, int chips, int reused, int invalid, int skipped)
        implements DomainEvent {
    public static final String TYPE = "check.tag-doubted";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return batch + "/" + item + " " + chips + " " + reused + " " + invalid + " " + skipped;
    }
}
