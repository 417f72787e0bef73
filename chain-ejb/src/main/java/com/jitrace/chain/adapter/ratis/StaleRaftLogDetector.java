package com.jitrace.chain.adapter.ratis;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Notices that a listener's Raft log no longer moves while blocks become final. That happens if the validators have begun their logs anew: Raft
 * would then never take this node in again. Not thread-safe.
 */
final class StaleRaftLogDetector {
    /** Well above the time for which a node that is behind holds one entry. */
    static final long STILL_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private long applied = -1;
    private long heightWhenApplied;
    private OptionalLong missedSince = OptionalLong.empty();

    /**
     * @param appliedIndex of the last entry that Raft has delivered; negative if there is none
     * @param height of the node's last certified block
     */
    boolean isStale(long appliedIndex, long height, long nanos) {
        if (appliedIndex != applied || appliedIndex < 0) {
            applied = appliedIndex;
            heightWhenApplied = height;
            missedSince = OptionalLong.empty();
        } else if (missedSince.isEmpty() && height > heightWhenApplied + 1) {
            missedSince = OptionalLong.of(nanos);
        }
        return missedSince.isPresent() && nanos - missedSince.getAsLong() >= STILL_NANOS_MAX;
    }
}
