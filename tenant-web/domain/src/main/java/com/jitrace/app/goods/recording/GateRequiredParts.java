package com.jitrace.app.goods.recording;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ItemReference;
import java.util.Collection;
import java.util.List;

/**
 * Tells which parts may come in only at a receiving gate, in the caller's transaction. The package of the gates implements it, so that recording
 * movements does not depend on them.
 */
public interface GateRequiredParts {
    /** Whether one of these products has an open gate. */
    boolean hasOpenGate(Collection<ProductId> products);

    /** Those of these items that failed their specification at a gate, and that nobody has let in. */
    List<ItemReference> failedAmong(BatchItems items);
}
