package com.jitrace.chain.ledger;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Changes on top of a state that is not modified. They are either dropped or absorbed by the overlay below. Not thread-safe. */
public final class StateOverlay implements LedgerState {
    /** Identifies a nonce that must not be used again. */
    public record Nonce(String author, String nonce) {}

    private final LedgerState below;
    private final Map<String, CanonicalJson> values = new HashMap<>();
    private final Map<ItemMerkleTree.Place, ItemMerkleTree.Node> items = new HashMap<>();
    private final Map<Nonce, Long> nonces = new HashMap<>();
    private final Map<String, ItemChanges> pending = new HashMap<>();
    private final Map<String, byte[]> pasts = new HashMap<>();
    private Map<StateMerkleTree.Place, StateMerkleTree.Node> nodes = Map.of();

    public StateOverlay(LedgerState below) {
        this.below = below;
    }

    /** The path of a key in the upper tree. */
    public static Hash path(String key) {
        return Hash.tagged(DomainSeparationTag.KEY, key.getBytes(StandardCharsets.UTF_8));
    }

    public static Hash valueHash(CanonicalJson value) {
        return Hash.tagged(DomainSeparationTag.VAL, value.canonical());
    }

    @Override
    public Optional<CanonicalJson> value(String key) {
        CanonicalJson own = values.get(key);
        return own != null ? Optional.of(own) : below.value(key);
    }

    @Override
    public Optional<StateMerkleTree.Node> node(StateMerkleTree.Place place) {
        StateMerkleTree.Node own = nodes.get(place);
        return own != null ? Optional.of(own) : below.node(place);
    }

    @Override
    public ItemMerkleTree.Node node(ItemMerkleTree.Place place) {
        ItemMerkleTree.Node own = items.get(place);
        return own != null ? own : below.node(place);
    }

    @Override
    public Optional<Long> nonce(String author, String nonce) {
        Long own = nonces.get(new Nonce(author, nonce));
        return own != null ? Optional.of(own) : below.nonce(author, nonce);
    }

    @Override
    public Optional<CanonicalJson> past(String batchId) {
        byte[] own = pasts.get(batchId);
        return own != null ? Optional.of(CanonicalJson.parse(own)) : below.past(batchId);
    }

    /** Few are ever read. Written at once, their thousands of objects are still in the processor's cache, and the collector never copies them. */
    void keep(String batchId, CanonicalJson past) {
        pasts.put(batchId, past.canonical());
    }

    void put(String key, CanonicalJson value) {
        values.put(key, value);
    }

    void put(ItemMerkleTree.Written written) {
        items.putAll(written.nodes());
    }

    void put(String batch, int first, int last, CanonicalJson value) {
        pending.computeIfAbsent(batch, b -> new ItemChanges()).put(first, last, value);
    }

    @Override
    public void items(String batch, int count, int first, int last, ItemRuns runs) {
        ItemChanges own = pending.get(batch);
        if (own != null) {
            own.runs(first, last, runs, (from, to, inner) -> below(batch, count, from, to, inner));
        } else {
            below(batch, count, first, last, runs);
        }
    }

    /** Reads below the pending changes. A batch that was issued in this overlay exists only here. */
    private void below(String batch, int count, int first, int last, ItemRuns runs) {
        if (items.containsKey(ItemMerkleTree.root(batch, count))) {
            LedgerState.super.items(batch, count, first, last, runs);
        } else {
            below.items(batch, count, first, last, runs);
        }
    }

    void remember(String author, String nonce, long notAfter) {
        nonces.put(new Nonce(author, nonce), notAfter);
    }

    /** Adopts all changes of an overlay on top of this one. */
    public void absorb(StateOverlay above) {
        values.putAll(above.values);
        items.putAll(above.items);
        nonces.putAll(above.nonces);
        above.pending.forEach((batch, changes) ->
                pending.computeIfAbsent(batch, b -> new ItemChanges()).putAll(changes));
        pasts.putAll(above.pasts);
    }

    /** Writes the changed items and values into their trees and returns the state root; called once, at the end of a block. */
    public Hash seal() {
        pending.forEach((batch, changes) -> {
            String key = "batch." + batch;
            CanonicalJson value = value(key).orElseThrow(() -> new IllegalStateException("items without " + key));
            ItemMerkleTree.Written written =
                    ItemMerkleTree.write(this, batch, (int) value.whole("count"), changes.spans());
            items.putAll(written.nodes());
            values.put(key, value.with("items", written.root().hex()));
        });
        pending.clear();
        SortedMap<Hash, Hash> changed = new TreeMap<>();
        values.forEach((key, value) -> changed.put(path(key), valueHash(value)));
        nodes = StateMerkleTree.write(below, changed);
        return StateMerkleTree.root(this);
    }

    public Map<String, CanonicalJson> values() {
        return Collections.unmodifiableMap(values);
    }

    public Map<ItemMerkleTree.Place, ItemMerkleTree.Node> items() {
        return Collections.unmodifiableMap(items);
    }

    public Map<StateMerkleTree.Place, StateMerkleTree.Node> nodes() {
        return Collections.unmodifiableMap(nodes);
    }

    public Map<Nonce, Long> nonces() {
        return Collections.unmodifiableMap(nonces);
    }

    /** Prior values as canonical bytes by batch id, for corrections. */
    public Map<String, byte[]> pasts() {
        return Collections.unmodifiableMap(pasts);
    }
}
