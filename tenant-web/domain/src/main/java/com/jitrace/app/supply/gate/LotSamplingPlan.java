package com.jitrace.app.supply.gate;

/** Says how many parts of a lot are measured, and how many of those may fail. */
public sealed interface LotSamplingPlan permits LotSamplingPlan.Fixed, AqlSamplingPlan {
    /** The sample for a lot of this many parts. It is never larger than the lot. */
    Fixed forLotOf(int parts);

    /**
     * The same sample for each lot.
     *
     * @param acceptanceNumber the most parts that may fail; one more stops the lot
     */
    record Fixed(int sampleSize, int acceptanceNumber) implements LotSamplingPlan {
        public Fixed {
            if (sampleSize < 1
                    || sampleSize > SamplingPlan.N_MAX
                    || acceptanceNumber < 0
                    || acceptanceNumber >= sampleSize) {
                throw new IllegalArgumentException(
                        "no sample of " + sampleSize + " parts with the acceptance number " + acceptanceNumber);
            }
        }

        /** A lot that is smaller than the sample is measured whole, and is stopped at the latest when all its parts fail. */
        @Override
        public Fixed forLotOf(int parts) {
            return parts >= sampleSize ? this : new Fixed(parts, Math.min(acceptanceNumber, parts - 1));
        }
    }
}
