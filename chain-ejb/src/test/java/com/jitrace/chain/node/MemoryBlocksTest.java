package com.jitrace.chain.node;

class MemoryBlocksTest extends BlockStoreContract {
    @Override
    protected BlockStore open() {
        return new MemoryBlocks();
    }

    @Override
    protected boolean lasting() {
        return false;
    }
}
