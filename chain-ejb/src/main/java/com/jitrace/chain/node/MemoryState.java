package com.jitrace.chain.node;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.merkle.StateMerkleTree;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;

/** A state in memory, for verifying a chain and for tests. */
public final class MemoryState implements StateStore {
    private record TilePlace(int level, long index) {}

    private final Map<String, BatchPlace> batches = new HashMap<>();
    private final Map<TilePlace, Hash> tiles = new HashMap<>();
    private Contents contents = new Contents();
    private Optional<ChainTip> tip = Optional.empty();

    private static final class Contents implements LedgerState {
        private final Map<String, CanonicalJson> values = new ConcurrentHashMap<>();
        private final Map<StateMerkleTree.Place, StateMerkleTree.Node> nodes = new ConcurrentHashMap<>();
        private final Map<ItemMerkleTree.Place, ItemMerkleTree.Node> items = new ConcurrentHashMap<>();
        private final Map<StateOverlay.Nonce, Long> nonces = new ConcurrentHashMap<>();
        private final Map<String, CanonicalJson> pasts = new ConcurrentHashMap<>();
        private final Deque<String> pastsByAge = new ArrayDeque<>();

        private final Queue<Map.Entry<StateOverlay.Nonce, Long>> noncesByEnd =
                new PriorityQueue<>(Map.Entry.comparingByValue());

        private Contents copy() {
            Contents copy = new Contents();
            copy.values.putAll(values);
            copy.nodes.putAll(nodes);
            copy.items.putAll(items);
            return copy;
        }

        private void take(StateOverlay changes) {
            values.putAll(changes.values());
            nodes.putAll(changes.nodes());
            items.putAll(changes.items());
            nonces.putAll(changes.nonces());
            changes.nonces().forEach((nonce, notAfter) -> noncesByEnd.add(Map.entry(nonce, notAfter)));
            changes.pasts().forEach((batchId, past) -> pasts.put(batchId, CanonicalJson.parse(past)));
            pastsByAge.addAll(changes.pasts().keySet());
        }

        private void forgetNoncesBefore(long time) {
            while (!noncesByEnd.isEmpty() && noncesByEnd.element().getValue() < time) {
                Map.Entry<StateOverlay.Nonce, Long> ended = noncesByEnd.remove();
                nonces.remove(ended.getKey(), ended.getValue());
            }
        }

        /** Forgets prior values that are too old for corrections. */
        private void forgetPastsBefore(long time) {
            while (!pastsByAge.isEmpty()
                    && past(pastsByAge.element()).orElseThrow().whole("time") < time) {
                pasts.remove(pastsByAge.remove());
            }
        }

        @Override
        public Optional<CanonicalJson> past(String batchId) {
            return Optional.ofNullable(pasts.get(batchId));
        }

        @Override
        public Optional<CanonicalJson> value(String key) {
            return Optional.ofNullable(values.get(key));
        }

        @Override
        public Optional<Long> nonce(String author, String nonce) {
            return Optional.ofNullable(nonces.get(new StateOverlay.Nonce(author, nonce)));
        }

        @Override
        public Optional<StateMerkleTree.Node> node(StateMerkleTree.Place place) {
            return Optional.ofNullable(nodes.get(place));
        }

        @Override
        public ItemMerkleTree.Node node(ItemMerkleTree.Place place) {
            return Objects.requireNonNull(items.get(place), place::toString);
        }
    }

    @Override
    public synchronized Optional<ChainTip> tip() {
        return tip;
    }

    @Override
    public LedgerState state() {
        return contents;
    }

    @Override
    public MerkleTiles.Source tiles() {
        return this::tile;
    }

    private synchronized Hash tile(int level, long index) {
        return Objects.requireNonNull(tiles.get(new TilePlace(level, index)), () -> "tile " + level + "/" + index);
    }

    @Override
    public synchronized void begin(ChainTip first, StateOverlay genesis) {
        contents.take(genesis);
        tip = Optional.of(first);
    }

    @Override
    public synchronized void commit(ExecutedBlock block) {
        contents.take(block.changes());
        contents.forgetNoncesBefore(block.header().time());
        contents.forgetPastsBefore(block.header().time() - ChainLimits.CORRECTION_AGE_MILLIS_MAX);
        block.tileHashes().forEach(t -> tiles.put(new TilePlace(t.level(), t.index()), t.hash()));
        block.batches()
                .forEach(b -> batches.put(
                        b.batchId(),
                        new BatchPlace(
                                block.header().height(),
                                b.firstIndex(),
                                block.header().time())));
        tip = Optional.of(block.tip());
    }

    @Override
    public synchronized Optional<BatchPlace> batch(String batchId) {
        return Optional.ofNullable(batches.get(batchId));
    }

    @Override
    public synchronized Snapshot snapshot() {
        Contents copy = contents.copy();
        return new Snapshot() {
            @Override
            public LedgerState state() {
                return copy;
            }

            @Override
            public void close() {
                // nothing to release
            }
        };
    }

    @Override
    public synchronized void clear() {
        contents = new Contents();
        batches.clear();
        tiles.clear();
        tip = Optional.empty();
    }

    @Override
    public void close() {
        // nothing to release
    }
}
