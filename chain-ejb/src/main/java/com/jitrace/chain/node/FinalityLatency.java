package com.jitrace.chain.node;

import com.jitrace.chain.gateway.ChainNetworkStatus;
import java.util.Arrays;
import java.util.Optional;

/** Time from the timestamp of a block to its certificate on this node, over the newest blocks that were made since the start. */
final class FinalityLatency {
    static final int BLOCKS_MAX = 64;

    private final long[] millis = new long[BLOCKS_MAX];
    private final long startedAt;
    private long count;

    FinalityLatency(long startedAt) {
        this.startedAt = startedAt;
    }

    /** The timestamp of a block may be slightly ahead of this clock; that counts as 0. */
    synchronized void certified(long blockTime, long now) {
        if (blockTime >= startedAt) {
            millis[(int) (count++ % BLOCKS_MAX)] = Math.max(0, now - blockTime);
        }
    }

    synchronized Optional<ChainNetworkStatus.Finality> median() {
        int known = (int) Math.min(count, BLOCKS_MAX);
        long[] sorted = Arrays.copyOf(millis, known);
        Arrays.sort(sorted);
        return known == 0 ? Optional.empty() : Optional.of(new ChainNetworkStatus.Finality(sorted[known / 2], known));
    }
}
