package com.jitrace.app.goods.movement;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.ItemNumberRange;

/**
 * Neighbouring items that were stopped when their sale was reported.
 *
 * @param reason the name of a {@link com.jitrace.app.goods.outcome.MovementRefusalReason}
 * @param seller its party
 * @param soldOn the day at the place of the sale, like 2026-12-24
 * @param city or ""
 */
public record StoppedSale(
        String ref,
        int firstIndex,
        int lastIndex,
        String reason,
        String seller,
        String soldOn,
        String region,
        String city) {
    public ItemNumberRange items() {
        return new ItemNumberRange(new BatchRef(ref), firstIndex, lastIndex);
    }
}
