package com.jitrace.chain.block;

import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import java.util.List;

/**
 * A valid successor and everything that it changes. Nothing of this is final before the block is certified.
 *
 * @param leaves exact bytes, the block leaf last
 * @param batches in order
 * @param changes sealed, so the nodes of the upper tree are included
 * @param tileHashes hashes that are added to the log's tiles
 * @param tip the end of the chain once the block is certified
 * @param halfFull whether it uses half or more of a limit of blocks
 */
public record ExecutedBlock(
        BlockHeader header,
        long firstIndex,
        List<byte[]> leaves,
        List<Placed> batches,
        StateOverlay changes,
        List<TileHash> tileHashes,
        ChainTip tip,
        boolean halfFull) {
    /** @param firstIndex log index of the batch leaf */
    public record Placed(String batchId, long firstIndex) {}

    public record TileHash(int level, long index, Hash hash) {}

    public ExecutedBlock {
        leaves = List.copyOf(leaves);
        batches = List.copyOf(batches);
        tileHashes = List.copyOf(tileHashes);
    }

    public byte[] body() {
        return BlockBody.encode(leaves);
    }
}
