package com.jitrace.chain.adapter.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.node.StateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills a real file system under the state; runs only where this user may mount one. */
@Tag("deep-chain")
class FullStateIT {
    private static final int SIZE_MIB = 48;
    /** RocksDB reserves some space, so the first writes on a full disk succeed. */
    private static final int WRITES_MAX = 200_000;

    private static final int SALES_IN_A_BLOCK = 50;

    @TempDir
    Path folder;

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    private void onASmallDisk(ThrowingConsumer<Path> test) throws Exception {
        Path small = Files.createDirectory(folder.resolve("small"));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=" + SIZE_MIB + "m", "tmpfs", small.toString()) == 0,
                "this user may not mount a file system");
        try {
            test.accept(small);
        } finally {
            assertThat(run("umount", small.toString())).isZero();
        }
    }

    @Test
    void aFullDiskIsCalledAFullDiskAndTheStateGoesOnWhenThereIsRoom() throws Exception {
        onASmallDisk(FullStateIT::fill);
    }

    @Test
    void aBufferThatCannotBeWrittenStillAnswersForTheLastCommittedBlock() throws Exception {
        onASmallDisk(FullStateIT::fillUnderABuffer);
    }

    private static void fillUnderABuffer(Path small) throws IOException {
        try (BufferedState state = BufferedState.forNode(small)) {
            SmallBlocks blocks = new SmallBlocks(state);
            useUp(small.resolve("somebody else's"));
            AtomicReference<Hash> root = new AtomicReference<>();
            assertThatExceptionOfType(UncheckedIOException.class)
                    .isThrownBy(() -> {
                        for (int sold = 0; sold < SmallBlocks.ITEMS; sold += SALES_IN_A_BLOCK) {
                            root.set(StateMerkleTree.root(state.state()));
                            blocks.sell(SALES_IN_A_BLOCK);
                        }
                    })
                    .withMessageContaining("The disk is full");
            assertThat(state.tip()).contains(blocks.tip());
            assertThat(MerkleTiles.root(state.tiles(), blocks.tip().log().size()))
                    .isEqualTo(blocks.tip().log().root());
            try (StateStore.Snapshot snapshot = state.snapshot()) {
                assertThat(StateMerkleTree.root(snapshot.state())).isEqualTo(root.get());
            }
        }
    }

    private static void useUp(Path file) {
        assertThatIOException()
                .isThrownBy(() -> Files.write(file, new byte[SIZE_MIB << 20]))
                .withMessageContaining("No space left");
    }

    private static void fill(Path small) throws IOException {
        World world = new World();
        Path other = small.resolve("somebody else's");
        try (RocksState state = RocksState.open(small)) {
            StateOverlay start = new StateOverlay(state.state());
            Ledger.begin(start, world.genesis);
            start.seal();
            state.begin(ChainTip.before(world.genesis), start);
            useUp(other);
            assertThatExceptionOfType(UncheckedIOException.class)
                    .isThrownBy(() -> {
                        for (int i = 0; i < WRITES_MAX; i++) {
                            state.begin(ChainTip.before(world.genesis), start);
                        }
                    })
                    .withMessageContaining("The disk is full")
                    .withMessageNotContaining("remove its folder");
        }
        Files.delete(other);
        try (RocksState state = RocksState.open(small)) {
            assertThat(state.tip()).contains(ChainTip.before(world.genesis));
        }
    }
}
