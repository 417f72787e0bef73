package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.Map;

/** Knows which of a brand's own items may not leave its works yet; the assembly implements it. */
public interface UnfinishedGoods {
    /** The obstacles for shipping or selling items first…last of a batch, by index; other items may leave. */
    Map<Integer, MovementRefusalReason> among(AuthorisableAct act, BatchRef ref, IndexSpan items);
}
