package com.jitrace.chain.node;

import com.jitrace.chain.node.propose.BlockOrdering;

/**
 * Postpones an ordered block whose predecessors may still arrive. Skipping it after a while is safe, because the leader proposes a block again
 * until it is certified.
 */
final class PostponedBlock {
    private static final long HOLD_MILLIS_MAX = 10_000;

    private long height;
    private long since;

    /** Returns LATER while the block of this height should wait, then DONE. */
    BlockOrdering.Taking hold(long at, long now) {
        if (height != at) {
            height = at;
            since = now;
        }
        return now < since + HOLD_MILLIS_MAX && now >= since ? BlockOrdering.Taking.LATER : BlockOrdering.Taking.DONE;
    }
}
