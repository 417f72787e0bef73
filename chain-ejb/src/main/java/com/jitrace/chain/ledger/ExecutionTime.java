package com.jitrace.chain.ledger;

/**
 * The block in which an entry is executed.
 *
 * @param time of the block, milliseconds UTC
 */
public record ExecutionTime(long height, long time) {
    public ExecutionTime {
        if (height < 1 || time < 0) {
            throw new IllegalArgumentException("no moment: height " + height + ", time " + time);
        }
    }
}
