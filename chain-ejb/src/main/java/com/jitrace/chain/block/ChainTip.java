package com.jitrace.chain.block;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.merkle.MerkleLogFrontier;

/**
 * The end of a chain, on which the next block builds.
 *
 * @param height of the last block; 0 before the first
 * @param blockHash leaf hash of its block leaf; the chain's id before the first block
 * @param time of that block, milliseconds UTC; −1 before the first
 * @param log what is needed to append to the log and compute its root
 */
public record ChainTip(long height, String blockHash, long time, MerkleLogFrontier log) {
    public static ChainTip before(Genesis genesis) {
        return new ChainTip(0, genesis.chainId(), -1, MerkleLogFrontier.EMPTY);
    }

    /** The text that the validators sign for this block. */
    public CheckpointText checkpoint(String origin) {
        return new CheckpointText(origin, log.size(), log.root());
    }
}
