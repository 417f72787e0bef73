package com.jitrace.chain.block;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state below a block that is being built. It keeps the nodes of item trees that the rules read, because the block's end needs the same ones
 * again, and those of a scattered item come from the disk. Other threads may read it after {@link #end}.
 */
final class ItemNodeCache implements LedgerState {
    private final LedgerState below;
    private volatile @Nullable Map<ItemMerkleTree.Place, ItemMerkleTree.Node> read = new HashMap<>();

    ItemNodeCache(LedgerState below) {
        this.below = below;
    }

    /** Drops the nodes, and keeps no further ones. */
    void end() {
        read = null;
    }

    @Override
    public ItemMerkleTree.Node node(ItemMerkleTree.Place place) {
        Map<ItemMerkleTree.Place, ItemMerkleTree.Node> nodes = read;
        return nodes == null ? below.node(place) : nodes.computeIfAbsent(place, below::node);
    }

    @Override
    public Optional<StateMerkleTree.Node> node(StateMerkleTree.Place place) {
        return below.node(place);
    }

    @Override
    public Optional<CanonicalJson> value(String key) {
        return below.value(key);
    }

    @Override
    public Optional<Long> nonce(String author, String nonce) {
        return below.nonce(author, nonce);
    }

    @Override
    public Optional<CanonicalJson> past(String batchId) {
        return below.past(batchId);
    }
}
