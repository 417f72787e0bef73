package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.block.Executed;
import com.jitrace.chain.block.Tip;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.ledger.Overlay;
import com.jitrace.chain.ledger.State;
import com.jitrace.chain.merkle.ItemTree;
import com.jitrace.chain.merkle.StateTree;
import com.jitrace.chain.merkle.Tiles;
import com.jitrace.chain.node.StateStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A state for replaying a chain, which writes many small blocks at once: they change the same tree nodes and the same tile again and again. Other
 * threads may only read values.
 */
public final class ReplayState implements StateStore {
    private static final int WAITING_LEAVES_MAX = 1_000;
    private static final int WAITING_ITEM_NODES_MAX = 20_000;

    private final RocksState stored;
    private final List<Executed> waiting = new ArrayList<>();
    private final StateWriter.Trees trees =
            new StateWriter.Trees(new ConcurrentHashMap<>(), new HashMap<>(), new HashMap<>());
    private final Map<Overlay.Nonce, Long> nonces = new HashMap<>();
    private final Map<String, byte[]> pasts = new HashMap<>();
    private int waitingItemNodes;

    private ReplayState(RocksState stored) {
        this.stored = stored;
    }

    public static ReplayState open(Path folder) throws IOException {
        return new ReplayState(RocksState.open(folder));
    }

    /** The store, once it has all committed blocks. */
    public RocksState written() {
        if (!waiting.isEmpty()) {
            stored.commit(waiting, trees);
            waiting.clear();
            waitingItemNodes = 0;
            List.of(trees.values(), trees.nodes(), trees.items(), nonces, pasts).forEach(Map::clear);
        }
        return stored;
    }

    @Override
    public void commit(Executed block) {
        Overlay changes = block.changes();
        waiting.add(block);
        waitingItemNodes += changes.items().size();
        trees.values().putAll(changes.values());
        trees.nodes().putAll(changes.nodes());
        trees.items().putAll(changes.items());
        nonces.putAll(changes.nonces());
        pasts.putAll(changes.pasts());
        if (block.tip().log().size() - waiting.getFirst().firstIndex() >= WAITING_LEAVES_MAX
                || waitingItemNodes >= WAITING_ITEM_NODES_MAX) {
            written();
        }
    }

    private final class Newest implements State {
        private final State below = stored.state();

        @Override
        public Optional<CanonicalJson> value(String key) {
            return Optional.ofNullable(trees.values().get(key)).or(() -> below.value(key));
        }

        @Override
        public Optional<Long> nonce(String author, String nonce) {
            return Optional.ofNullable(nonces.get(new Overlay.Nonce(author, nonce)))
                    .or(() -> below.nonce(author, nonce));
        }

        @Override
        public Optional<CanonicalJson> past(String batchId) {
            return Optional.ofNullable(pasts.get(batchId))
                    .map(CanonicalJson::parse)
                    .or(() -> below.past(batchId));
        }

        @Override
        public Optional<StateTree.Node> node(StateTree.Place place) {
            return Optional.ofNullable(trees.nodes().get(place)).or(() -> below.node(place));
        }

        @Override
        public ItemTree.Node node(ItemTree.Place place) {
            ItemTree.Node own = trees.items().get(place);
            return own != null ? own : below.node(place);
        }
    }

    @Override
    public State state() {
        return new Newest();
    }

    @Override
    public Optional<Tip> tip() {
        return written().tip();
    }

    @Override
    public Tiles.Source tiles() {
        return written().tiles();
    }

    @Override
    public void begin(Tip tip, Overlay genesis) {
        written().begin(tip, genesis);
    }

    @Override
    public Optional<BatchPlace> batch(String batchId) {
        return written().batch(batchId);
    }

    @Override
    public Snapshot snapshot() {
        return written().snapshot();
    }

    @Override
    public void clear() {
        written().clear();
    }

    @Override
    public void close() {
        try (stored) {
            written();
        }
    }
}
