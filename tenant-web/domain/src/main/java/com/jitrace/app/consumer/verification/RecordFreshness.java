package com.jitrace.app.consumer.verification;

import java.util.List;

/**
 * The state of the read model from which a {@link Verdict} comes.
 *
 * @param height of the last certified block in the read model; 0 = none
 * @param blockTime of that block, milliseconds since 1970, UTC
 * @param checkedAt milliseconds since 1970, UTC
 * @param waiting acts of the brand about this item that are not certified yet
 * @param still whether the network certifies no blocks at the moment
 */
public record RecordFreshness(long height, long blockTime, long checkedAt, List<String> waiting, boolean still) {
    /** From this age on, the page shows the age of the record. An idle chain certifies a block every minute. */
    public static final long AGE_SAID_MILLIS = 120_000;

    /** From this age on, no verdict is green. */
    public static final long STALE_MILLIS = 600_000;

    private static final long SECOND_MILLIS = 1_000;
    private static final long MINUTE_MILLIS = 60_000;

    public RecordFreshness {
        waiting = List.copyOf(waiting);
    }

    /** With a network that certifies blocks. */
    public RecordFreshness(long height, long blockTime, long checkedAt, List<String> waiting) {
        this(height, blockTime, checkedAt, waiting, false);
    }

    /** Age of the record in whole seconds, 0 when there is none. */
    public long ageSeconds() {
        return blockTime == 0 ? 0 : Math.max(0, checkedAt - blockTime) / SECOND_MILLIS;
    }

    /** Age of the record in whole minutes, 0 when there is none. */
    public long ageMinutes() {
        return blockTime == 0 ? 0 : Math.max(0, checkedAt - blockTime) / MINUTE_MILLIS;
    }

    public boolean ageIsSaid() {
        return blockTime > 0 && checkedAt - blockTime >= AGE_SAID_MILLIS;
    }

    public boolean isStale() {
        return blockTime > 0 && checkedAt - blockTime >= STALE_MILLIS;
    }
}
