package com.jitrace.chain.node;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.MerkleTiles;
import java.util.Optional;

/** The state after the last certified block, the log's tiles and the index of batches. All of it can be cleared and rebuilt from the blocks. */
public interface StateStore extends AutoCloseable {
    /**
     * The position of a batch on the chain.
     *
     * @param time of the block, milliseconds UTC
     */
    record BatchPlace(long height, long firstIndex, long time) {}

    /** A state that does not change when further blocks are committed. */
    interface Snapshot extends AutoCloseable {
        LedgerState state();

        @Override
        void close();
    }

    /** The tip of the last commit; empty if not even the state before the first block was written. */
    Optional<ChainTip> tip();

    LedgerState state();

    MerkleTiles.Source tiles();

    /** Writes the state before the first block. */
    void begin(ChainTip tip, StateOverlay genesis);

    /** Writes everything that a certified block changes, atomically. */
    void commit(ExecutedBlock block);

    Optional<BatchPlace> batch(String batchId);

    Snapshot snapshot();

    void clear();

    @Override
    void close();
}
