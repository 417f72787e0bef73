package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.event.DomainEvent;

/**
 * An unsold item was checked, and something about it does not fit.
 *
 * @param concern the name of a {@link Concern}
 * @param holder the party that has the item according to the record
 * @param place ISO 3166-2, or ""
 * @param guessed whether the place comes from the address
 */
public record GoodsSighted(
        String concern,
        String batch,
        int item,
        String product,
        String lot,
        String holder,
        String place,
        boolean guessed)
        implements DomainEvent {
    public static final String TYPE = "check.goods-sighted";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return String.join(" ", concern, batch + "/" + item, holder, place, guessed ? "guessed" : "named");
    }
}
