package com.jitrace.chain.block;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.ledger.State;
import com.jitrace.chain.merkle.ItemTree;
import com.jitrace.chain.merkle.StateTree;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state below a block that is being built. It keeps the nodes of item trees that the rules read, because the block's end needs the same ones
 * again, and those of a scattered item come from the disk. Other threads may read it after {@link #end}.
 */
final class ItemNodeCache implements State {
    private final State below;
    private volatile @Nullable Map<ItemTree.Place, ItemTree.Node> read = new HashMap<>();

    ItemNodeCache(State below) {
        this.below = below;
    }

    /** Drops the nodes, and keeps no further ones. */
    void end() {
        read = null;
    }

    @Override
    public ItemTree.Node node(ItemTree.Place place) {
        Map<ItemTree.Place, ItemTree.Node> nodes = read;
        return nodes == null ? below.node(place) : nodes.computeIfAbsent(place, below::node);
    }

    @Override
    public Optional<StateTree.Node> node(StateTree.Place place) {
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
