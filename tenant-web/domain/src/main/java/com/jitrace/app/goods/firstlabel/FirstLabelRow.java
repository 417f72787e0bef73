package com.jitrace.app.goods.firstlabel;

/** What the guided start has made so far; "" and 0 for what it has not. */
record FirstLabelRow(String productId, String ref, String printId, long outboxId) {

    FirstLabelRow store(FirstLabelRepository firstLabelRepository) {
        firstLabelRepository.store(productId, ref, printId, outboxId);
        return this;
    }
}
