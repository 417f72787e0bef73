package com.jitrace.chain.adapter.rocksdb;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.node.StateStoreContract;
import com.jitrace.chain.signing.ParsedBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BufferedStateTest extends StateStoreContract {
    @TempDir
    Path folder;

    @Override
    protected StateStore open() throws IOException {
        return BufferedState.forNode(folder.resolve("state"));
    }

    @Override
    protected boolean lasting() {
        return true;
    }

    @Test
    void itStoresTheSameAsSingleWritesAlsoWhenNoncesAndPriorValuesExpireBetweenWrites() throws Exception {
        try (BufferedState buffered = BufferedState.forNode(folder.resolve("buffered"))) {
            try (RocksState direct = RocksState.open(folder.resolve("direct"))) {
                SmallBlocks blocks = new SmallBlocks(buffered, direct);
                for (int block = 0; block < 400; block++) {
                    blocks.passMillis(block % 20 == 0 ? ChainLimits.CORRECTION_AGE_MILLIS_MAX / 2 : 0);
                    ParsedBatch batch = blocks.sell(block % 150 == 7 ? BufferedState.NODE_LEAVES_MAX : 1);
                    String id = batch.batchId();
                    assertThat(buffered.state()
                                    .nonce(World.BRAND, batch.header().nonce()))
                            .isPresent();
                    assertThat(buffered.state().past(id))
                            .isPresent()
                            .isEqualTo(direct.state().past(id));
                    assertThat(buffered.batch(id)).isPresent().isEqualTo(direct.batch(id));
                }
            }
            try (StateAudit audit = StateAudit.open(folder.resolve("direct")).orElseThrow()) {
                assertThat(audit.differences(buffered.written(), 5, keys -> {})).isEmpty();
            }
        }
    }

    @Test
    void aKilledProcessLeavesTheWholeStateOfABlockThatIsFewLeavesBehind() throws Exception {
        Map<ChainTip, Hash> roots = new HashMap<>();
        try (BufferedState running = BufferedState.forNode(folder.resolve("running"))) {
            SmallBlocks blocks = new SmallBlocks(running);
            for (int block = 0; block < 12; block++) {
                blocks.sell(block == 0 ? BufferedState.NODE_LEAVES_MAX : 40);
                roots.put(blocks.tip(), StateMerkleTree.root(running.state()));
                Path killed = copy(folder.resolve("running"), folder.resolve("killed " + block));
                try (RocksState left = RocksState.open(killed)) {
                    ChainTip stored = left.tip().orElseThrow();
                    assertThat(blocks.tip().log().size() - stored.log().size())
                            .isBetween(block == 0 ? 0L : 1L, (long) BufferedState.NODE_LEAVES_MAX);
                    assertThat(StateMerkleTree.root(left.state())).isEqualTo(roots.get(stored));
                }
            }
        }
    }

    private static Path copy(Path from, Path to) throws IOException {
        Files.createDirectory(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
        return to;
    }

    private record Committed(String batchId, ChainTip tip) {}

    @Test
    void anotherThreadFindsEachCommittedBlockWhileTheBufferIsWritten() throws Exception {
        try (BufferedState state = BufferedState.forNode(folder.resolve("busy"))) {
            SmallBlocks blocks = new SmallBlocks(state);
            AtomicReference<Committed> last =
                    new AtomicReference<>(new Committed(blocks.sell(1).batchId(), blocks.tip()));
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                for (int block = 0; block < 100; block++) {
                    last.set(new Committed(blocks.sell(40).batchId(), blocks.tip()));
                }
            });
            do {
                Committed known = requireNonNull(last.get());
                assertThat(state.batch(known.batchId())).isPresent();
                assertThat(state.state().past(known.batchId())).isPresent();
                assertThat(MerkleTiles.root(state.tiles(), known.tip().log().size()))
                        .isEqualTo(known.tip().log().root());
            } while (!writer.isDone());
            writer.join();
        }
    }
}
