package com.jitrace.chain.node;

import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.epoch.CertifiedValidatorChange;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.merkle.MerkleTiles;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Finds the changes that lead from the first validators to those of a block. Each block leaf names its set, so it halves the heights instead of
 * reading each block. Changes that undo each other may stay unseen; no reader needs them.
 */
final class ValidatorHistory {
    /** A change in block h counts from block h + 2 on. */
    private static final int BLOCKS_AHEAD = 2;

    private final LongFunction<CertifiedBlock> blocks;
    private final Supplier<MerkleTiles.Source> tiles;
    private final List<CertifiedValidatorChange> found = new ArrayList<>();
    private Optional<BlockHeader> searched = Optional.empty();

    /** @param blocks the certified block of a height */
    ValidatorHistory(LongFunction<CertifiedBlock> blocks, Supplier<MerkleTiles.Source> tiles) {
        this.blocks = blocks;
        this.tiles = tiles;
    }

    /** In the order of the log. */
    synchronized List<CertifiedValidatorChange> upTo(BlockHeader last) {
        BlockHeader first = searched.orElseGet(() -> header(1));
        if (last.height() > first.height()) {
            found.addAll(between(first, last));
            searched = Optional.of(last);
        }
        return List.copyOf(found);
    }

    private List<CertifiedValidatorChange> between(BlockHeader low, BlockHeader high) {
        if (low.set().equals(high.set())) {
            return List.of();
        }
        if (high.height() == low.height() + 1) {
            // the first set of an epoch stands in its document
            return low.epoch() == high.epoch()
                    ? List.of(changeIn(blocks.apply(high.height() - BLOCKS_AHEAD)))
                    : List.of();
        }
        BlockHeader middle = header((low.height() + high.height()) / 2);
        List<CertifiedValidatorChange> both = new ArrayList<>(between(low, middle));
        both.addAll(between(middle, high));
        return both;
    }

    private BlockHeader header(long height) {
        return BlockHeader.parse(blocks.apply(height).leaves().getLast());
    }

    private CertifiedValidatorChange changeIn(CertifiedBlock block) {
        long size = block.firstIndex() + block.leaves().size();
        for (CertifiedBlock.Batch batch : block.batches()) {
            for (int i = 0; i < batch.statements().size(); i++) {
                if (batch.statements().get(i) instanceof ValidatorChangeStatement) {
                    return new CertifiedValidatorChange(
                            included(block, batch.firstIndex() + 1 + i, size),
                            included(block, size - 1, size),
                            block.certificate());
                }
            }
        }
        throw new IllegalStateException("the validators changed without an entry in block " + block.height());
    }

    private CertifiedValidatorChange.Included included(CertifiedBlock block, long index, long size) {
        byte[] leaf = block.leaves().get((int) (index - block.firstIndex()));
        return new CertifiedValidatorChange.Included(
                index, new String(leaf, StandardCharsets.UTF_8), MerkleTiles.inclusion(tiles.get(), index, size));
    }
}
