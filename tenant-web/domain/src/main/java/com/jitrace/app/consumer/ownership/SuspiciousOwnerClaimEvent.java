package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.geo.ImplausibleTravel;
import com.jitrace.app.organisation.event.DomainEvent;
import java.util.Optional;

/**
 * A buyer tried to register an unsold item that should not have reached them: it is reported missing or lost, or recorded far away in another country.
 *
 * @param sequence the owner sequence before the registration
 * @param partner the party that has the item according to the record; "" if that is the brand
 * @param place ISO 3166-2 region that the buyer named
 * @param recordedIn ISO 3166-2 region of the item's last entry, or ""
 * @param kilometres between the two; 0 if unknown
 */
public record SuspiciousOwnerClaimEvent(
        String batch,
        int item,
        long sequence,
        String product,
        String lot,
        String partner,
        String place,
        String recordedIn,
        long kilometres,
        boolean missing)
        implements DomainEvent {
    public static final String TYPE = "ownership.registered-far-away";

    /** Empty for a purchase that needs no explanation: in the holder's territory or country, where a parcel may go, or near the record. */
    static Optional<SuspiciousOwnerClaimEvent> of(CheckedItem item, long sequence, String place) {
        ItemExpectedLocation way = item.way();
        double kilometres =
                ImplausibleTravel.kilometres(way.lastRegion(), place).orElse(0.0);
        boolean far = !way.covers(place) && !way.isInCountryOf(place) && kilometres > ImplausibleTravel.REGIONS_KM;
        if (!far && !way.isGone()) {
            return Optional.empty();
        }
        return Optional.of(new SuspiciousOwnerClaimEvent(
                item.ref().value(),
                item.index(),
                sequence,
                item.productId().value(),
                item.lot(),
                way.withPartner() ? way.holder().value() : "",
                place,
                way.lastRegion(),
                Math.round(kilometres),
                way.isGone()));
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return batch + "/" + item + " " + sequence;
    }
}
