package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.BatchItems;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Knows which of a brand's items are stopped, apart from what its packs say. The holds implement it; call it in the brand's open database. */
public interface StoppedGoods {
    /**
     * The stops of these items, which are of these products: recalls, then the gravest of a loss, a hold and a blocked part, then the expiry.
     *
     * @param saleDay at the place of a sale; an expiry stops nothing else
     */
    List<MovementObstacle> among(List<BatchItems> items, Set<ProductId> products, Optional<LocalDate> saleDay);

    /** By batch, the items that are held, lost or stolen, or that contain a held or recalled part. A batch without any is left out. */
    Map<BatchRef, BitSet> apartFromRecalls(List<BatchRef> batches);
}
