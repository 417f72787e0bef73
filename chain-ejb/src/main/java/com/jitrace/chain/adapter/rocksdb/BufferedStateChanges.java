package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.adapter.rocksdb.StateWriter.Trees;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.node.StateStore.BatchPlace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What the blocks in a {@link BufferedState} have changed. One thread at a time adds or clears; any thread may read. */
final class BufferedStateChanges {
    private record TilePlace(int level, long index) {}

    private final Trees trees =
            new Trees(new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
    private final Map<StateOverlay.Nonce, Long> nonces = new ConcurrentHashMap<>();
    private final Map<String, byte[]> pasts = new ConcurrentHashMap<>();
    private final Map<TilePlace, Hash> tileHashes = new ConcurrentHashMap<>();
    private final Map<String, BatchPlace> batches = new ConcurrentHashMap<>();

    void add(ExecutedBlock block) {
        StateOverlay changes = block.changes();
        trees.items().putAll(changes.items());
        trees.nodes().putAll(changes.nodes());
        trees.values().putAll(changes.values());
        nonces.putAll(changes.nonces());
        pasts.putAll(changes.pasts());
        for (ExecutedBlock.TileHash hash : block.tileHashes()) {
            tileHashes.put(new TilePlace(hash.level(), hash.index()), hash.hash());
        }
        for (ExecutedBlock.Placed placed : block.batches()) {
            batches.put(
                    placed.batchId(),
                    new BatchPlace(
                            block.header().height(),
                            placed.firstIndex(),
                            block.header().time()));
        }
    }

    /** Call this after the store has the changes, so that a reader always finds them in one of the two. */
    void clear() {
        List.of(trees.values(), trees.nodes(), trees.items(), nonces, pasts, tileHashes, batches)
                .forEach(Map::clear);
    }

    Trees trees() {
        return trees;
    }

    Optional<BatchPlace> batch(String batchId) {
        return Optional.ofNullable(batches.get(batchId));
    }

    MerkleTiles.Source over(MerkleTiles.Source below) {
        return (level, index) -> {
            Hash own = tileHashes.get(new TilePlace(level, index));
            return own != null ? own : below.hash(level, index);
        };
    }

    /** A state that follows later changes. */
    LedgerState over(LedgerState below) {
        return new Layered(trees, nonces, pasts, below);
    }

    /** A state with the changes as they are now. */
    LedgerState copiedOver(LedgerState below) {
        Trees copy = new Trees(Map.copyOf(trees.values()), Map.copyOf(trees.nodes()), Map.copyOf(trees.items()));
        return new Layered(copy, Map.copyOf(nonces), Map.copyOf(pasts), below);
    }

    private record Layered(
            Trees trees, Map<StateOverlay.Nonce, Long> nonces, Map<String, byte[]> pasts, LedgerState below)
            implements LedgerState {
        @Override
        public Optional<CanonicalJson> value(String key) {
            CanonicalJson own = trees.values().get(key);
            return own != null ? Optional.of(own) : below.value(key);
        }

        @Override
        public Optional<Long> nonce(String author, String nonce) {
            Long own = nonces.get(new StateOverlay.Nonce(author, nonce));
            return own != null ? Optional.of(own) : below.nonce(author, nonce);
        }

        @Override
        public Optional<CanonicalJson> past(String batchId) {
            byte[] own = pasts.get(batchId);
            return own != null ? Optional.of(CanonicalJson.parse(own)) : below.past(batchId);
        }

        @Override
        public Optional<StateMerkleTree.Node> node(StateMerkleTree.Place place) {
            StateMerkleTree.Node own = trees.nodes().get(place);
            return own != null ? Optional.of(own) : below.node(place);
        }

        @Override
        public ItemMerkleTree.Node node(ItemMerkleTree.Place place) {
            ItemMerkleTree.Node own = trees.items().get(place);
            return own != null ? own : below.node(place);
        }
    }
}
