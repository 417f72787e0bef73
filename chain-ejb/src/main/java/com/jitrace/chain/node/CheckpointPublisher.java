package com.jitrace.chain.node;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.gateway.StateProof;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.merkle.StateMerkleTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The published checkpoint, renewed at most once per second, with a snapshot of the state at exactly that block. So every proof fits the checkpoint
 * that comes with it.
 */
final class CheckpointPublisher implements AutoCloseable {
    private static final long PUBLISH_MILLIS_MIN = 1_000;
    private static final int RECENT_BLOCKS_MAX = 4;
    private static final int PROOFS_MAX = 8_000;

    /** About 10 MB. */
    private static final int ITEM_NODES_MAX = 40_000;

    private static final int LEAF_BYTES_MAX = 4 << 20;
    private static final String ITEM = "item/";

    /** The proofs are cached with their checkpoint, because those of a batch, a product or a shipment serve many items. */
    record Published(
            ChainTip tip,
            EntryProof last,
            StateStore.Snapshot snapshot,
            LruCache<Long, List<Hash>> paths,
            LruCache<String, StateProof> states,
            LruCache<StateMerkleTree.Place, Optional<StateMerkleTree.Node>> nodes,
            LruCache<ItemMerkleTree.Place, ItemMerkleTree.Node> itemNodes) {
        long size() {
            return tip.log().size();
        }

        String note() {
            return last.checkpoint();
        }
    }

    private final BlockPipeline chain;
    private final BlockStore blocks;
    private final StateStore store;
    private final InstantSource clock;
    private final MerkleTiles.Source tiles;
    private final LruCache<Long, byte[]> recent = new LruCache<>(RECENT_BLOCKS_MAX);
    private final LruCache<Long, byte[]> provenLeaves = new LruCache<>(LEAF_BYTES_MAX, leaf -> leaf.length);
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private Optional<Published> published = Optional.empty();
    private long publishedAt = Long.MIN_VALUE / 2;

    CheckpointPublisher(BlockPipeline chain, Node.Parts parts) {
        this.chain = chain;
        this.blocks = parts.blocks();
        this.store = parts.state();
        this.clock = parts.clock();
        this.tiles = new SubtreeRootCache((level, index) -> store.tiles().hash(level, index));
    }

    /** Publishes the newest certified block if the last publication is at least a second old. */
    void refresh() {
        long now = clock.millis();
        if (now - publishedAt() < PUBLISH_MILLIS_MIN) {
            return;
        }
        synchronized (chain) {
            ChainTip tip = chain.shown();
            lock.writeLock().lock();
            try {
                if (tip.height() == 0
                        || tip.height() < chain.tip().height()
                        || published.filter(p -> p.tip().equals(tip)).isPresent()) {
                    return;
                }
                long last = tip.log().size() - 1;
                EntryProof proof = new EntryProof(
                        last,
                        leaves(last, 1).get(0),
                        MerkleTiles.inclusion(tiles, last, tip.log().size()),
                        blocks.certificate(tip.height()));
                Optional<Published> old = published;
                published = Optional.of(new Published(
                        tip,
                        proof,
                        store.snapshot(),
                        new LruCache<>(PROOFS_MAX),
                        new LruCache<>(PROOFS_MAX),
                        new LruCache<>(PROOFS_MAX),
                        new LruCache<>(ITEM_NODES_MAX)));
                publishedAt = now;
                old.ifPresent(o -> o.snapshot().close());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                lock.writeLock().unlock();
            }
        }
    }

    private long publishedAt() {
        lock.readLock().lock();
        try {
            return publishedAt;
        } finally {
            lock.readLock().unlock();
        }
    }

    /** The published checkpoint; empty before the first block. */
    Optional<EntryProof> checkpoint() {
        refresh();
        lock.readLock().lock();
        try {
            return published.map(Published::last);
        } finally {
            lock.readLock().unlock();
        }
    }

    Optional<EntryProof> proof(long index) {
        refresh();
        lock.readLock().lock();
        try {
            return published.filter(p -> index >= 0 && index < p.size()).map(p -> prove(p, index));
        } finally {
            lock.readLock().unlock();
        }
    }

    private EntryProof prove(Published at, long index) {
        return new EntryProof(
                index,
                provenLeaves.get(index, () -> leaves(index, 1).get(0)).clone(),
                at.paths().get(index, () -> MerkleTiles.inclusion(tiles, index, at.size())),
                at.note());
    }

    /** The exact bytes of certified leaves. All of them must exist. */
    List<byte[]> leaves(long first, int count) {
        List<byte[]> found = new ArrayList<>();
        for (long height = blocks.heightOf(first); found.size() < count; height++) {
            int from = (int) Math.max(0, first - blocks.firstIndex(height));
            found.addAll(BlockBody.some(body(height), from, count - found.size()));
        }
        return found;
    }

    /** Caches the last few blocks, because clients usually request neighbouring leaves one after the other. */
    private byte[] body(long height) {
        return recent.get(height, () -> {
            try {
                return blocks.body(height);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    StateProof state(String key) {
        refresh();
        lock.readLock().lock();
        try {
            Published at = published.orElseThrow(() -> new IllegalStateException("no block is certified yet"));
            return prove(at, key);
        } finally {
            lock.readLock().unlock();
        }
    }

    private StateProof prove(Published at, String key) {

        String[] item = key.startsWith(ITEM) ? key.substring(ITEM.length()).split("/", -1) : new String[0];
        String upper = item.length == 2 ? "batch." + item[0] : key;
        StateProof proof = at.states().get(upper, () -> proveKey(at, upper));
        return item.length != 2
                ? proof
                : new StateProof(
                        upper,
                        proof.value(),
                        proof.path(),
                        proof.terminal(),
                        proof.value().flatMap(batch -> item(at, item[0], item[1], batch)),
                        at.last());
    }

    private static StateProof proveKey(Published at, String key) {
        LedgerState state = at.snapshot().state();
        Optional<CanonicalJson> value = state.value(key);
        StateMerkleTree.Path path =
                StateMerkleTree.path(place -> at.nodes().get(place, () -> state.node(place)), StateOverlay.path(key));
        return new StateProof(
                key,
                value,
                path.siblings(),
                value.isPresent()
                        ? Optional.empty()
                        : path.end().map(e -> new StateProof.OtherLeaf(e.path(), e.valueHash())),
                Optional.empty(),
                at.last());
    }

    private static Optional<StateProof.ItemPath> item(Published at, String ref, String digits, CanonicalJson batch) {
        int count = (int) batch.whole("count");
        if (!digits.matches("0|[1-9][0-9]{0,7}") || Integer.parseInt(digits) >= count) {
            return Optional.empty();
        }
        int index = Integer.parseInt(digits);
        LedgerState state = at.snapshot().state();
        ItemMerkleTree.Path path =
                ItemMerkleTree.path(place -> at.itemNodes().get(place, () -> state.node(place)), ref, count, index);
        return Optional.of(new StateProof.ItemPath(
                ref,
                index,
                Optional.of(path.value())
                        .filter(v -> !v.isEmpty())
                        .map(v -> CanonicalJson.parse(v.getBytes(StandardCharsets.UTF_8))),
                path.siblings()));
    }

    @Override
    public void close() {
        lock.writeLock().lock();
        try {
            published.ifPresent(p -> p.snapshot().close());
            published = Optional.empty();
        } finally {
            lock.writeLock().unlock();
        }
    }
}
