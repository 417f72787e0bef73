package com.jitrace.chain.node.propose;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.MalformedStatementException;
import java.util.List;
import java.util.Optional;

/**
 * Bytes that have the form of a block; nothing else is checked.
 *
 * @param leaves exact bytes, the block leaf last
 */
public record OrderedBlockBody(byte[] bytes, List<byte[]> leaves, BlockHeader header) {
    /** Empty if the bytes are not a block body or do not end with a block leaf. */
    public static Optional<OrderedBlockBody> read(byte[] body) {
        try {
            List<byte[]> leaves = BlockBody.decode(body);
            return leaves.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new OrderedBlockBody(body, leaves, BlockHeader.parse(leaves.get(leaves.size() - 1))));
        } catch (MalformedStatementException e) {
            return Optional.empty();
        }
    }
}
