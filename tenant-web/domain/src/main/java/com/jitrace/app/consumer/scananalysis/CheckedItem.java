package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;

/**
 * An item as the record had it when its code was checked.
 *
 * @param lot its label, or ""
 * @param stage its status in the record
 * @param saleLeaf the log index of its sale, or 0
 */
public record CheckedItem(
        OrganisationId brand,
        String ref,
        int index,
        String productId,
        String lot,
        String stage,
        long saleLeaf,
        ItemWay way) {
    String name() {
        return ref + "/" + index;
    }

    boolean isUnreleased() {
        return stage.equals(ItemState.ISSUED);
    }

    /** Sold items and built-in parts travel with their owners, so their places say nothing about a channel. */
    boolean isInChannel() {
        return !stage.equals(ItemState.SOLD) && !stage.equals(ItemState.CONSUMED) && !stage.isEmpty();
    }

    /** @param place ISO 3166-2, or "" */
    Concern concern(String place) {
        if (isUnreleased()) {
            return Concern.NOT_RELEASED;
        } else if (stage.equals(ItemState.CANCELLED) || stage.equals(ItemState.DESTROYED)) {
            return Concern.CANCELLED;
        } else if (way.missing()) {
            return Concern.MISSING;
        } else if (way.partnerEnded()) {
            return Concern.ENDED_PARTNER;
        }
        return !place.isEmpty() && way.isOutside(place) ? Concern.OUTSIDE : Concern.NONE;
    }
}
