package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.identifier.BatchRef;
import java.util.Map;

/**
 * Everything that now contains some faulty goods, at any depth, in numbers.
 *
 * @param parts items from which the search started
 * @param items items that contain one of them, including those that are built into others
 * @param finished of them: not built into anything
 * @param byStatus of them, as far as this organisation may see it: how many are released, sold, consumed, …
 * @param onTheWay of the released ones: shipped and not received
 * @param held of the released ones that are not under way: by party id
 * @param sealed of them: not visible to this organisation
 * @param stock counted pieces in stock: by party id
 * @param cut whether the count stopped at the limit
 * @param unit of the stock
 * @param byBatch the items that this organisation may see
 */
public record FaultImpactSummary(
        long parts,
        long items,
        long finished,
        Map<String, Long> byStatus,
        long onTheWay,
        Map<String, Long> held,
        long sealed,
        Map<String, Long> stock,
        boolean cut,
        MaterialMeasureUnit unit,
        Map<BatchRef, Long> byBatch) {
    /** Most items that are counted. */
    public static final long ITEMS_MAX = 5_000_000;

    public FaultImpactSummary {
        byStatus = Map.copyOf(byStatus);
        held = Map.copyOf(held);
        stock = Map.copyOf(stock);
    }
}
