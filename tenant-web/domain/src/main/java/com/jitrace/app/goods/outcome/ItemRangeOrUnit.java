package com.jitrace.app.goods.outcome;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;

/**
 * Neighbouring items of one batch, or a unit.
 *
 * @param ref the batch, or "" for a unit
 * @param first first item, counted from 0 as on the chain
 * @param last last item, included
 * @param unit the unit's SSCC or id, or "" for items
 */
public record ItemRangeOrUnit(BatchRef ref, int first, int last, String unit) {
    public static ItemRangeOrUnit items(BatchRef ref, int first, int last) {
        return new ItemRangeOrUnit(ref, first, last, "");
    }

    public static ItemRangeOrUnit unit(String named) {
        return new ItemRangeOrUnit(BatchRef.NONE, 0, 0, named);
    }

    public boolean isItems() {
        return unit.isEmpty();
    }

    public boolean has(BatchRef batch, int index) {
        return new ItemNumberRange(ref, first, last).contains(batch, index);
    }

    /** The number of things named; a unit counts as one. */
    public int count() {
        return new IndexSpan(first, last).count();
    }

    /** The notation of the chain and the REST API: "T2B75/12", "T2B75/12-59" or the unit. */
    @Override
    public String toString() {
        if (!isItems()) {
            return unit;
        }
        return ref + "/" + first + (last > first ? "-" + last : "");
    }
}
