package com.jitrace.app.sync.projection;

import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.chain.entry.ChainLimits;

/** Counts the blocks of one transaction, which must end in time and fit into memory. */
final class BlocksPerTransactionLimit {
    static final int BLOCKS_MAX = 50;
    /** Half a full block, so that one which is nearly full is not followed by another. */
    private static final int ENTRIES_MAX = ChainLimits.BLOCK_LEAVES_MAX / 2;

    private static final long TOUCHES_MAX = ChainLimits.BLOCK_TOUCHES_MAX;

    private int blocks;
    private long entries;
    private long touches;

    void count(BlockEntrySlice block) {
        blocks++;
        entries += block.entries().size();
        touches += block.entries().stream()
                .mapToLong(line -> line.statement().touches())
                .sum();
    }

    boolean isReached() {
        return blocks >= BLOCKS_MAX || entries >= ENTRIES_MAX || touches >= TOUCHES_MAX;
    }
}
