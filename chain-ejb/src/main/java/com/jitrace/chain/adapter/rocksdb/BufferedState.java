package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.node.StateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A state that writes many small blocks to RocksDB at once: they change the same tree nodes and the same tile again and again. A killed process
 * loses the buffered blocks, and replays them at its next start. Reading never writes, so a node with a full disk still answers. Thread-safe.
 */
public final class BufferedState implements StateStore {
    private static final System.Logger LOG = System.getLogger(BufferedState.class.getName());

    /** Few enough that replaying them does not delay a start. */
    static final int NODE_LEAVES_MAX = 200;

    private static final int REPLAY_LEAVES_MAX = 1_000;
    private static final int ITEM_NODES_MAX = 20_000;

    private final RocksState stored;
    private final int leavesMax;
    private final List<ExecutedBlock> buffered = new ArrayList<>();
    private final BufferedStateChanges changes = new BufferedStateChanges();
    private boolean writeFailed;

    private BufferedState(RocksState stored, int leavesMax) {
        this.stored = stored;
        this.leavesMax = leavesMax;
    }

    public static BufferedState forNode(Path folder) throws IOException {
        return new BufferedState(RocksState.open(folder), NODE_LEAVES_MAX);
    }

    public static BufferedState forReplay(Path folder) throws IOException {
        return new BufferedState(RocksState.open(folder), REPLAY_LEAVES_MAX);
    }

    /** The store, once it has all committed blocks. */
    public synchronized RocksState written() {
        if (!buffered.isEmpty()) {
            try {
                stored.commit(buffered, changes.trees());
            } catch (UncheckedIOException e) {
                writeFailed = true;
                throw e;
            }
            forget();
        }
        return stored;
    }

    private void forget() {
        buffered.clear();
        changes.clear();
    }

    /** If this fails, the state stays that of the block before. */
    @Override
    public synchronized void commit(ExecutedBlock block) {
        if (!hasRoomFor(block)) {
            written();
        }
        if (hasRoomFor(block)) {
            buffered.add(block);
            changes.add(block);
        } else {
            stored.commit(block);
        }
    }

    private boolean hasRoomFor(ExecutedBlock block) {
        long first = (buffered.isEmpty() ? block : buffered.getFirst()).firstIndex();
        int itemNodes = changes.trees().items().size() + block.changes().items().size();
        return block.tip().log().size() - first <= leavesMax && itemNodes <= ITEM_NODES_MAX;
    }

    @Override
    public LedgerState state() {
        return changes.over(stored.state());
    }

    @Override
    public synchronized Optional<ChainTip> tip() {
        return buffered.isEmpty()
                ? stored.tip()
                : Optional.of(buffered.getLast().tip());
    }

    @Override
    public MerkleTiles.Source tiles() {
        return changes.over(stored.tiles());
    }

    @Override
    public synchronized void begin(ChainTip tip, StateOverlay genesis) {
        written().begin(tip, genesis);
    }

    @Override
    public Optional<BatchPlace> batch(String batchId) {
        return changes.batch(batchId).or(() -> stored.batch(batchId));
    }

    @Override
    public synchronized Snapshot snapshot() {
        Snapshot below = stored.snapshot();
        LedgerState state = changes.copiedOver(below.state());
        return new Snapshot() {
            @Override
            public LedgerState state() {
                return state;
            }

            @Override
            public void close() {
                below.close();
            }
        };
    }

    @Override
    public synchronized void clear() {
        stored.clear();
        forget();
    }

    @Override
    public synchronized void close() {
        try (stored) {
            if (!writeFailed) {
                written();
            }
        } catch (UncheckedIOException e) {
            LOG.log(
                    Level.WARNING,
                    "the last blocks are replayed at the next start: {0}",
                    String.valueOf(e.getMessage()));
        }
        forget();
    }
}
