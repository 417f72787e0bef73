package com.jitrace.chain.simulation;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.node.StateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A state store with the guarantees of RocksDB: a block is stored completely or not at all. After a crash the last blocks may be missing, or
 * everything.
 */
public final class SimulatedState implements StateStore {
    private final List<ExecutedBlock> commits = new ArrayList<>();
    private Optional<Begin> begin = Optional.empty();
    private MemoryState now = new MemoryState();

    private record Begin(ChainTip tip, StateOverlay genesis) {}

    /** Restores what a new process would find. */
    public void crash(RandomGenerator chance) {
        int mood = chance.nextInt(8);
        int kept = mood == 0 ? 0 : mood == 1 ? chance.nextInt(commits.size() + 1) : commits.size();
        List<ExecutedBlock> survivors = List.copyOf(commits.subList(0, kept));
        Optional<Begin> began = mood == 0 ? Optional.empty() : begin;
        clear();
        began.ifPresent(b -> begin(b.tip(), b.genesis()));
        survivors.forEach(this::commit);
    }

    @Override
    public Optional<ChainTip> tip() {
        return now.tip();
    }

    @Override
    public LedgerState state() {
        return now.state();
    }

    @Override
    public MerkleTiles.Source tiles() {
        return now.tiles();
    }

    @Override
    public void begin(ChainTip tip, StateOverlay genesis) {
        begin = Optional.of(new Begin(tip, genesis));
        now.begin(tip, genesis);
    }

    @Override
    public void commit(ExecutedBlock block) {
        now.commit(block);
        commits.add(block);
    }

    @Override
    public Optional<BatchPlace> batch(String batchId) {
        return now.batch(batchId);
    }

    @Override
    public Snapshot snapshot() {
        return now.snapshot();
    }

    @Override
    public void clear() {
        commits.clear();
        begin = Optional.empty();
        now = new MemoryState();
    }

    @Override
    public void close() {
        // the next process uses the same data
    }
}
