package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.MovementBlockReason;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.chain.entry.AuthorisedAct;
import java.util.Map;

/** Knows which of a brand's own items may not leave its works yet; the assembly implements it. */
public interface UnfinishedGoods {
    /** The obstacles for shipping or selling items first…last of a batch, by index; other items may leave. */
    Map<Integer, MovementBlockReason> among(AuthorisedAct act, String ref, ItemStateRun.Span items);
}
