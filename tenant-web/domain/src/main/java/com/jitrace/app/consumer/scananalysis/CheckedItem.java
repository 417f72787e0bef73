package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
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
        BatchRef ref,
        int index,
        ProductId productId,
        String lot,
        String stage,
        long saleLeaf,
        ItemExpectedLocation way) {
    String name() {
        return ref + "/" + index;
    }

    boolean isUnreleased() {
        return stage.equals(ItemState.ISSUED);
    }

    /** Built-in parts and the brand's own sales travel with their owners, so their places say nothing about a channel. */
    boolean isInChannel() {
        boolean withOwner = stage.equals(ItemState.CONSUMED) || (stage.equals(ItemState.SOLD) && !way.withPartner());
        return way.mark().stopsGoods() || (!withOwner && !stage.isEmpty());
    }

    /** Validators know only provinces, so they accept a partner's sale in another city of its province. */
    boolean isSoldOutside() {
        return stage.equals(ItemState.SOLD)
                && !way.mark().stopsGoods()
                && AdministrativeDivisions.known(way.lastPlace())
                && way.isOutside(way.lastPlace());
    }

    public CheckConcern concern(CheckLocation location) {
        if (way.mark().stopsGoods()) {
            return CheckConcern.LOST;
        } else if (stage.equals(ItemState.SOLD)) {
            return CheckConcern.SOLD;
        } else if (isUnreleased()) {
            return CheckConcern.NOT_RELEASED;
        } else if (stage.equals(ItemState.CANCELLED) || stage.equals(ItemState.DESTROYED)) {
            return CheckConcern.CANCELLED;
        } else if (way.missing()) {
            return CheckConcern.MISSING;
        } else if (way.partnerEnded()) {
            return CheckConcern.ENDED_PARTNER;
        } else if (way.lacksShipmentTo(location)) {
            return CheckConcern.NOT_SHIPPED;
        }
        return location.isEmpty() || way.fit(location) == ItemExpectedLocation.Fit.INSIDE
                ? CheckConcern.NONE
                : CheckConcern.OUTSIDE;
    }
}
