package com.jitrace.chain.simulation;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.ledger.World;
import java.util.ArrayList;
import java.util.List;

/** What a lying leader makes of a valid block body. */
public final class ChangedBlocks {
    private ChangedBlocks() {}

    public static byte[] withWrongState(byte[] body) {
        BlockHeader h = header(body);
        return changed(body, h.proposer(), World.hash("lie"));
    }

    /** Another valid block for the same height. */
    public static byte[] withProposer(byte[] body, String validator) {
        BlockHeader h = header(body);
        return changed(body, validator, h.state());
    }

    private static BlockHeader header(byte[] body) {
        return BlockHeader.parse(BlockBody.decode(body).getLast());
    }

    private static byte[] changed(byte[] body, String proposer, String state) {
        List<byte[]> leaves = new ArrayList<>(BlockBody.decode(body));
        BlockHeader h = BlockHeader.parse(leaves.removeLast());
        leaves.add(new BlockHeader(
                        h.batches(), h.entries(), h.epoch(), h.height(), h.prev(), proposer, h.set(), state, h.time())
                .leaf());
        return BlockBody.encode(leaves);
    }
}
