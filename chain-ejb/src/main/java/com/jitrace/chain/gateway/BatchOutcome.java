package com.jitrace.chain.gateway;

import com.jitrace.chain.entry.BatchRefusal;

/** What happened to a batch. */
public sealed interface BatchOutcome {
    /** The batch is in the pool, or in a block that is not certified yet. */
    record Waiting() implements BatchOutcome {}

    /**
     * The batch is in a certified, durable block.
     *
     * @param firstIndex log index of the batch leaf; its entries follow
     * @param time of the block, milliseconds UTC
     */
    record Final(long height, long firstIndex, long time) implements BatchOutcome {}

    record Refused(BatchRefusal refusal) implements BatchOutcome {}

    /** This node never received the batch, or has forgotten it. */
    record Unknown() implements BatchOutcome {}
}
