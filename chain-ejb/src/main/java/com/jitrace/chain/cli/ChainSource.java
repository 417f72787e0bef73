package com.jitrace.chain.cli;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.node.StateStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A chain to verify. */
interface ChainSource extends AutoCloseable {
    /** What the source claims to be a block and its certificate. */
    record Claim(byte[] body, String certificate) {}

    Genesis genesis() throws IOException;

    /** The operators' documents; empty if there are none. Throws {@link com.jitrace.chain.entry.MalformedStatementException}. */
    default EpochDocuments epochs() throws IOException {
        return EpochDocuments.NONE;
    }

    /** Damage that shows before any block is verified, such as a wrong checksum; empty if there is none. */
    default Optional<String> damage() throws IOException {
        return Optional.empty();
    }

    /** Certified blocks from this height on, ascending; empty at the end. */
    List<Claim> blocks(long fromHeight) throws IOException;

    /** The published checkpoint, if there is one. */
    Optional<String> checkpoint() throws IOException;

    /** The height at which {@link #wrongState} must be called; empty if there is no stored state to compare. */
    default Optional<Long> stateHeight() {
        return Optional.empty();
    }

    /** The places where the stored state differs from the state that the blocks up to {@link #stateHeight} produce. */
    default List<String> wrongState(StateStore replayed, VerificationProgress progress) throws IOException {
        return List.of();
    }

    /** The block after the last certified one that has no certificate yet, if there is one. */
    default Optional<byte[]> pending() throws IOException {
        return Optional.empty();
    }

    /** The first tile, entry bundle or watermark that contradicts the blocks; empty if none does. */
    Optional<String> wrongBeside(ChainTip tip, StateStore replayed, VerificationProgress progress) throws IOException;

    @Override
    default void close() throws IOException {
        // most sources hold no resources
    }
}
