package com.jitrace.chain.adapter.segment;

import com.jitrace.chain.node.BlockStore;
import com.jitrace.chain.node.BlockStoreContract;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class SegmentBlocksOnFilesTest extends BlockStoreContract {
    @TempDir
    Path folder;

    /** Small files, so that the contract's tests fill several of them. */
    @Override
    protected BlockStore open() {
        return SegmentBlockStore.open(
                new LocalFileSystemDisk(), folder, "a".repeat(64), new FrameLog.Growth(4_096, 1_024));
    }

    @Override
    protected boolean lasting() {
        return true;
    }
}
