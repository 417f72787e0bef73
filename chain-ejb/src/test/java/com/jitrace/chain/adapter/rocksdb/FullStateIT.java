package com.jitrace.chain.adapter.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.jitrace.chain.block.Tip;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.Overlay;
import com.jitrace.chain.ledger.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills a real file system under the state; runs only where this user may mount one. */
@Tag("deep-chain")
class FullStateIT {
    private static final int SIZE_MIB = 48;
    /** RocksDB reserves some space, so the first writes on a full disk succeed. */
    private static final int WRITES_MAX = 200_000;

    @TempDir
    Path folder;

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    @Test
    void aFullDiskIsCalledAFullDiskAndTheStateGoesOnWhenThereIsRoom() throws Exception {
        Path small = Files.createDirectory(folder.resolve("small"));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=" + SIZE_MIB + "m", "tmpfs", small.toString()) == 0,
                "this user may not mount a file system");
        try {
            fill(small);
        } finally {
            assertThat(run("umount", small.toString())).isZero();
        }
    }

    private static void fill(Path small) throws IOException {
        World world = new World();
        Path other = small.resolve("somebody else's");
        try (RocksState state = RocksState.open(small)) {
            Overlay start = new Overlay(state.state());
            Ledger.begin(start, world.genesis);
            start.seal();
            state.begin(Tip.before(world.genesis), start);
            assertThatIOException()
                    .isThrownBy(() -> Files.write(other, new byte[SIZE_MIB << 20]))
                    .withMessageContaining("No space left");
            assertThatExceptionOfType(UncheckedIOException.class)
                    .isThrownBy(() -> {
                        for (int i = 0; i < WRITES_MAX; i++) {
                            state.begin(Tip.before(world.genesis), start);
                        }
                    })
                    .withMessageContaining("The disk is full")
                    .withMessageNotContaining("remove its folder");
        }
        Files.delete(other);
        try (RocksState state = RocksState.open(small)) {
            assertThat(state.tip()).contains(Tip.before(world.genesis));
        }
    }
}
