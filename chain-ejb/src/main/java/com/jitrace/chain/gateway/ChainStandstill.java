package com.jitrace.chain.gateway;

/** Why this node accepts no batches, or why no block can become final, as far as the node can tell. */
public sealed interface ChainStandstill {
    /** An English sentence for programs and logs; web pages have translated texts. */
    String sentence();

    /**
     * Too few validators sent a message in the last seconds.
     *
     * @param heard number of validators that this node heard, including itself
     * @param validators number in the set that signs the next block
     * @param quorum how many of them must sign
     */
    record TooFewHeard(int heard, int validators, int quorum) implements ChainStandstill {
        @Override
        public String sentence() {
            return heard + " of " + validators + " validators can be reached, " + quorum
                    + (quorum == 1 ? " is" : " are") + " needed";
        }
    }

    /**
     * Enough validators answer, but a block is overdue, and too few of them have signed a recent one.
     *
     * @param signing number of validators that this node hears, without those that have stopped signing
     */
    record TooFewSign(int signing, int validators, int quorum) implements ChainStandstill {
        @Override
        public String sentence() {
            return signing + " of " + validators + " validators sign, and a block needs " + quorum;
        }
    }

    /**
     * This node has halted: it votes no more and accepts no batches.
     *
     * @param alone whether it is the only validator
     */
    record Halted(boolean alone) implements ChainStandstill {
        @Override
        public String sentence() {
            return alone ? "the only validator is halted" : "this node is halted";
        }
    }

    /** Enough validators are heard, but there is no leader that orders blocks, or this node does not know it yet. */
    record NobodyOrders() implements ChainStandstill {
        @Override
        public String sentence() {
            return "this node knows of nobody who puts blocks in order";
        }
    }
}
