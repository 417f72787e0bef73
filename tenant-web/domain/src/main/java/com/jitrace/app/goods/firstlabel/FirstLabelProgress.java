package com.jitrace.app.goods.firstlabel;

/** What the guided start has made so far; "" and 0 for what it has not. */
record FirstLabelProgress(String productId, String ref, String printId, long outboxId) {}
