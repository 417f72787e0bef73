package com.jitrace.chain.simulation.council;

import com.jitrace.chain.node.BlockStore;
import com.jitrace.chain.simulation.PassingBlocks;
import java.io.IOException;

/** Reports every certificate to the record before the disk can fail. */
final class RecordedBlocks extends PassingBlocks {
    private final Record record;

    RecordedBlocks(BlockStore blocks, Record record) {
        super(blocks);
        this.record = record;
    }

    @Override
    public void certify(String note) throws IOException {
        long height = certified() + 1;
        record.certified(height, body(height), note);
        super.certify(note);
    }
}
