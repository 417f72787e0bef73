package com.jitrace.chain.simulation;

import com.jitrace.chain.node.BlockStore;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;

/** Reports every signature to the witness before the disk can fail. */
final class WitnessedBlocks extends PassingBlocks {
    private final Witness witness;

    WitnessedBlocks(BlockStore blocks, Witness witness) {
        super(blocks);
        this.witness = witness;
    }

    @Override
    public void append(long firstIndex, byte[] body, SigningWatermark watermark) throws IOException {
        super.append(firstIndex, body, watermark);
        witness.appended();
    }

    @Override
    public void certify(String note) throws IOException {
        witness.signed(note);
        super.certify(note);
    }
}
