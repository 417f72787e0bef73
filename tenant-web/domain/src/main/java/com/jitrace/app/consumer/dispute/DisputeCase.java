package com.jitrace.app.consumer.dispute;

import com.jitrace.chain.entry.ItemName;

/**
 * A request that the brand decides about an item's registration. Both parties' words are erased by the decision.
 *
 * @param buyerKey "" if the brand opened it
 * @param outboxId of the brand's last step on the chain, or 0
 */
public record DisputeCase(
        String id,
        ItemName item,
        String buyerKey,
        String buyerWords,
        String holderWords,
        long openedAt,
        Outcome decision,
        long outboxId) {
    public enum Outcome {
        OPEN,
        DECLINED,
        ACCEPTED
    }
}
