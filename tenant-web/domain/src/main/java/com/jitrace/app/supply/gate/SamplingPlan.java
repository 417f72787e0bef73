package com.jitrace.app.supply.gate;

import java.util.Optional;

/**
 * A gate's plan for choosing parts to measure. A part number's own {@link LotSamplingPlan} goes before it.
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

    /** How many of the next {@code parts} parts must be measured because every n-th is. */
    public long dueWithin(long judgedBefore, int parts) {
        return plan == Plan.EVERY ? Math.ceilDiv(judgedBefore + parts, n) - Math.ceilDiv(judgedBefore, n) : 0;
    }

    /** Present if the first parts of each lot are measured; none of them may fail. */
    public Optional<LotSamplingPlan> forLots() {
        return plan == Plan.FIRST ? Optional.of(new LotSamplingPlan.Fixed(n, 0)) : Optional.empty();
    }
}
