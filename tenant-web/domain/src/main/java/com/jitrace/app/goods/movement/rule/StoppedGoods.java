package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.chain.entry.BatchItems;
import java.util.List;
import java.util.Set;

/** Knows which of a brand's items it has stopped without recalling them. The holds implement it; call it in the brand's open database. */
public interface StoppedGoods {

    /** The stops of these items, which are of these products. An item with several has the gravest: lost, on hold, or with blocked parts. */
    List<MovementObstacle> among(List<BatchItems> items, Set<String> products);
}
