package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.organisation.event.DomainEvent;

/**
 * A person checked an item that somebody else had opened.
 *
 * @param partner that has the item on record, or ""
 * @param area the city or region that the person named, or ""
 */
public record OpenedItemCheckedEvent(
        String batch,
        int item,
        String product,
        String lot,
        String partner,
        long epochDay,
        String area,
        boolean withHiddenCode)
        implements DomainEvent {

    public static final String TYPE = PRIVATE + "opened-item-checked";

    static OpenedItemCheckedEvent of(CountedCheck check) {
        CheckedItem item = check.item();
        return new OpenedItemCheckedEvent(
                item.ref().value(),
                item.index(),
                item.productId().value(),
                item.lot(),
                item.way().withPartner() ? item.way().holder().value() : "",
                check.epochDay(),
                AdministrativeDivisions.city(check.location().area()),
                check.addition() == CheckCountIncrement.HiddenCode.SECOND_CLAIM);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return batch + "/" + item + " " + epochDay + " " + area + " " + withHiddenCode;
    }
}
