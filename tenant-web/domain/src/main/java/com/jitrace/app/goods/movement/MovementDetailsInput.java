package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.selection.ItemSet;
import java.util.Map;

/**
 * What the caller said of a movement beside its goods and place.
 *
 * @param businessStep {@code pack.step}, or ""
 * @param failed whether that step is a test which was not passed, whatever its values are
 * @param lot the label that a release names, or ""
 * @param days those that it states for this lot
 * @param values as typed, by {@code pack.attribute}
 * @param scanned the items that were named by their own codes, which shows that somebody had them in hand. Item numbers are public,
 *     and a unit's label says nothing of items that have left it.
 * @param alreadyHappened whether it is a sale that is reported afterwards, so that no refusal can prevent it
 * @param earlier the steps of the same list, which no table has yet
 */
public record MovementDetailsInput(
        String businessStep,
        boolean failed,
        String lot,
        LotDates days,
        Map<String, String> values,
        ItemSet scanned,
        boolean alreadyHappened,
        AcceptedItemSteps earlier) {

    static final MovementDetailsInput NONE = new MovementDetailsInput(
            "", false, "", LotDates.NONE, Map.of(), ItemSet.NONE, false, new AcceptedItemSteps());
}
