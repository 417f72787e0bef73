package com.jitrace.chain.adapter.segment;

import com.jitrace.chain.node.BlockStore;
import com.jitrace.chain.node.BlockStoreContract;
import java.util.Random;

class SegmentBlocksOnASimulatedDiskTest extends BlockStoreContract {
    private final SimulatedDisk disk = new SimulatedDisk(new Random(1));

    @Override
    protected BlockStore open() {
        return disk.blocks("a".repeat(64));
    }

    @Override
    protected boolean lasting() {
        return true;
    }
}
