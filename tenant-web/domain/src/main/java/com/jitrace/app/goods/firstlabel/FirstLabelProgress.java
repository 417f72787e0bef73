package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;

/** What the guided start has made so far; "" and 0 for what it has not. */
record FirstLabelProgress(ProductId productId, BatchRef ref, String printId, long outboxId) {}
