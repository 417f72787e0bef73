package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import java.util.List;
import java.util.Map;

/**
 * What the caller said of a movement beside its goods and place.
 *
 * @param businessStep {@code pack.step}, or ""
 * @param lot the label that a release names, or ""
 * @param values as typed, by {@code pack.attribute}
 * @param scanned the items that were named by their own codes, which shows that somebody had them in hand. Item numbers are public,
 *     and a unit's label says nothing of items that have left it.
 */
public record StepInput(String businessStep, String lot, Map<String, String> values, Pieces scanned) {
    static final StepInput NONE = of("", Map.of());

    static StepInput of(String lot, Map<String, String> values) {
        return new StepInput("", lot, values, Pieces.NONE);
    }

    /** For shares that were found by codes. */
    public static StepInput ofScans(String lot, List<BrandShare> shares) {
        return new StepInput("", lot, Map.of(), BrandShare.looseItemsOf(shares));
    }
}
