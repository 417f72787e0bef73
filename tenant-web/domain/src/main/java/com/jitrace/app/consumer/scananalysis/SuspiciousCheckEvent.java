package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.event.DomainEvent;
import java.util.Objects;

/**
 * An item was checked, and something about it does not fit.
 *
 * @param concern the name of a {@link CheckConcern}
 * @param holder the party that has the item according to the record
 * @param place a region or country, or ""
 * @param division the city or county in that region, or ""
 * @param guessed whether the place comes from the address
 */
public record SuspiciousCheckEvent(
        String concern,
        String batch,
        int item,
        String product,
        String lot,
        String holder,
        String place,
        String division,
        boolean guessed)
        implements DomainEvent {
    public static final String TYPE = "check.goods-sighted";

    /** Programs that read {@link #TYPE} expect unsold goods. */
    public static final String OF_SOLD_TYPE = "private.sale-sighted";

    /** The events of earlier releases have no division. */
    public SuspiciousCheckEvent {
        division = Objects.requireNonNullElse(division, "");
    }

    @Override
    public String type() {
        return concern.equals(CheckConcern.SOLD.name()) ? OF_SOLD_TYPE : TYPE;
    }

    @Override
    public String key() {
        return String.join(" ", concern, batch + "/" + item, holder, place, guessed ? "guessed" : "named");
    }
}
