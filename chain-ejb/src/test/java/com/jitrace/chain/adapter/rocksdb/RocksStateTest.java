package com.jitrace.chain.adapter.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.node.StateStoreContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class RocksStateTest extends StateStoreContract {
    @TempDir
    Path folder;

    @Override
    protected StateStore open() throws IOException {
        return RocksState.open(folder.resolve("state"));
    }

    @Override
    protected boolean lasting() {
        return true;
    }

    private static void begin(StateStore state, World world) {
        StateOverlay start = new StateOverlay(state.state());
        Ledger.begin(start, world.genesis);
        start.seal();
        state.begin(ChainTip.before(world.genesis), start);
    }

    /** Without the exception these calls would end the JVM, and this test with it. */
    @Test
    void aClosedStateAnswersWithAnException() throws Exception {
        World world = new World();
        StateStore state = RocksState.open(folder.resolve("closed"));
        begin(state, world);
        StateStore.Snapshot snapshot = state.snapshot();
        LedgerState newest = state.state();
        state.close();
        List<ThrowingCallable> uses = List.of(
                () -> newest.nonce("a", "b"),
                () -> snapshot.state().value("operators"),
                () -> state.batch("a".repeat(64)),
                () -> state.tiles().hash(0, 0),
                state::tip,
                state::snapshot,
                state::clear,
                () -> begin(state, world));
        for (ThrowingCallable use : uses) {
            assertThatIllegalStateException().isThrownBy(use).withMessageContaining("closed");
        }
        snapshot.close();
        state.close();
    }

    /** Requests are in flight while the node stops. */
    @Test
    void aStateIsClosedBetweenReadsAndNotUnderThem() throws Exception {
        World world = new World();
        for (int round = 0; round < 20; round++) {
            StateStore state = RocksState.open(folder.resolve("busy"));
            begin(state, world);
            AtomicLong reads = new AtomicLong();
            List<CompletableFuture<Void>> readers = Stream.generate(() -> CompletableFuture.runAsync(() -> {
                        while (true) {
                            try (StateStore.Snapshot snapshot = state.snapshot()) {
                                assertThat(snapshot.state().value("operators")).isPresent();
                                reads.incrementAndGet();
                            }
                        }
                    }))
                    .limit(2)
                    .toList();
            while (reads.get() < 10) {
                Thread.onSpinWait();
            }
            state.close();
            for (CompletableFuture<Void> reader : readers) {
                assertThat(reader)
                        .failsWithin(Duration.ofMinutes(2))
                        .withThrowableThat()
                        .withMessageContaining("its state is closed");
            }
        }
    }

    @Test
    void onlyDamageIsAnsweredWithMakingTheStateAgain() {
        Status full = new Status(Status.Code.IOError, Status.SubCode.NoSpace, "No space left on device");
        Status damaged = new Status(Status.Code.Corruption, Status.SubCode.None, "block checksum mismatch");
        assertThat(RocksDatabase.remedy(new RocksDBException(full)))
                .contains("disk is full")
                .doesNotContain("remove");
        assertThat(RocksDatabase.remedy(new RocksDBException(damaged))).contains("remove its folder chain/state");
    }

    @Test
    void aStateThatLacksABlockIsNone() throws Exception {
        World world = new World();
        Path other = folder.resolve("other");
        try (StateStore state = RocksState.open(other)) {
            begin(state, world);
            assertThat(state.tip()).contains(ChainTip.before(world.genesis));
        }
        try (RocksDB raw = RocksDB.open(other.toString())) {
            raw.delete(StateKeys.height(0));
        }
        try (StateStore state = RocksState.open(other)) {
            assertThat(state.tip()).isEmpty();
        }
    }
}
