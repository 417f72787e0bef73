package com.jitrace.app.supply.gate;

/**
 * The plan for choosing parts to measure.
 *
 * @param n every n-th part of a part number, or the first n of each lot; 0 with {@link Plan#NONE}
 */
public record SamplingPlan(Plan plan, int n) {
    public enum Plan {
        NONE,
        EVERY,
        FIRST
    }

    /** Largest n. */
    public static final int N_MAX = 100_000;

    public static final SamplingPlan NOTHING = new SamplingPlan(Plan.NONE, 0);

    public SamplingPlan {
        if (plan == Plan.NONE ? n != 0 : n < 1 || n > N_MAX) {
            throw new IllegalArgumentException("no sampling plan: " + plan + " " + n);
        }
    }

    /** How many of the next {@code parts} parts must be measured. */
    public long dueWithin(long judgedBefore, int parts) {
        return switch (plan) {
            case NONE -> 0;
            case EVERY -> Math.ceilDiv(judgedBefore + parts, n) - Math.ceilDiv(judgedBefore, n);
            case FIRST -> Math.clamp(n - judgedBefore, 0, parts);
        };
    }

    /** Whether each lot is counted separately. */
    public boolean byLot() {
        return plan == Plan.FIRST;
    }
}
