package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.adapter.rocksdb.StateWriter.Trees;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.node.StateStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksIterator;

/**
 * The state in RocksDB. The changes of a block and the marker with its height are one atomic write without a sync. After a power failure the marker
 * may be some blocks behind; these are replayed from the segments.
 */
public final class RocksState implements StateStore {
    private static final int RECENT_VALUES_MAX = 10_000;
    private static final int RECENT_NODES_MAX = 50_000;
    /** Most item nodes are lower. They are seldom read soon after a write, and the garbage collector would copy each cached one several times. */
    private static final int CACHED_ITEM_HEIGHT_MIN = 3;

    private final RocksDatabase database;
    private final StateWriter writer;
    private final StateValueCache<String, CanonicalJson> values = new StateValueCache<>(RECENT_VALUES_MAX);
    private final StateValueCache<StateMerkleTree.Place, StateMerkleTree.Node> nodes =
            new StateValueCache<>(RECENT_NODES_MAX);
    private final StateValueCache<ItemMerkleTree.Place, ItemMerkleTree.Node> items =
            new StateValueCache<>(RECENT_NODES_MAX);

    private RocksState(RocksDatabase database) {
        this.database = database;
        this.writer = new StateWriter(database);
    }

    public static RocksState open(Path folder) throws IOException {
        return new RocksState(RocksDatabase.open(folder));
    }

    /** The state of a snapshot, read directly from the store. */
    private final class View implements LedgerState {
        private final ReadOptions reading;

        private View(ReadOptions reading) {
            this.reading = reading;
        }

        @Override
        public Optional<CanonicalJson> value(String key) {
            return database.get(reading, StateKeys.value(key)).map(CanonicalJson::parse);
        }

        @Override
        public Optional<Long> nonce(String author, String nonce) {
            return database.getSeldomPresent(reading, StateKeys.nonce(author, nonce))
                    .map(bytes -> ByteBuffer.wrap(bytes).getLong());
        }

        @Override
        public Optional<CanonicalJson> past(String batchId) {
            return database.get(reading, StateKeys.past(batchId)).map(CanonicalJson::parse);
        }

        @Override
        public Optional<StateMerkleTree.Node> node(StateMerkleTree.Place place) {
            return database.get(reading, StateKeys.node(place)).map(StateValueCodec::node);
        }

        @Override
        public ItemMerkleTree.Node node(ItemMerkleTree.Place place) {
            return database.get(reading, StateKeys.item(place))
                    .map(StateValueCodec::item)
                    .orElseThrow(() -> new IllegalStateException("no node at " + place));
        }
    }

    /** The newest state, with a cache of decoded values. */
    private final class Newest implements LedgerState {
        private final View below = new View(database.newest());

        @Override
        public Optional<CanonicalJson> value(String key) {
            return values.get(key, below::value);
        }

        @Override
        public Optional<Long> nonce(String author, String nonce) {
            return below.nonce(author, nonce);
        }

        @Override
        public Optional<CanonicalJson> past(String batchId) {
            return below.past(batchId);
        }

        @Override
        public Optional<StateMerkleTree.Node> node(StateMerkleTree.Place place) {
            return nodes.get(place, below::node);
        }

        @Override
        public ItemMerkleTree.Node node(ItemMerkleTree.Place place) {
            return isCached(place)
                    ? items.get(place, p -> Optional.of(below.node(p))).orElseThrow()
                    : below.node(place);
        }
    }

    private static boolean isCached(ItemMerkleTree.Place place) {
        return place.height() >= CACHED_ITEM_HEIGHT_MIN;
    }

    private void remember(Trees changes) {
        values.written(changes.values());
        nodes.written(changes.nodes());
        Map<ItemMerkleTree.Place, ItemMerkleTree.Node> upper = new HashMap<>();
        changes.items().forEach((place, node) -> {
            if (isCached(place)) {
                upper.put(place, node);
            }
        });
        items.written(upper);
    }

    @Override
    public Optional<ChainTip> tip() {
        return database.get(database.newest(), StateKeys.MARKER)
                .map(StateValueCodec::tip)
                .filter(tip -> database.read(db -> StateHeightCheck.whole(db, tip.height())));
    }

    @Override
    public LedgerState state() {
        return new Newest();
    }

    @Override
    public MerkleTiles.Source tiles() {
        Map<String, byte[]> read = new HashMap<>();
        return (level, index) -> {
            long tile = index / MerkleTiles.WIDTH;
            int at = (int) (index % MerkleTiles.WIDTH) * Hash.BYTES;
            byte[] known = read.get(level + "/" + tile);
            byte[] bytes = known != null && known.length > at
                    ? known
                    : database.get(database.newest(), StateKeys.tile(level, tile))
                            .orElseThrow(() -> new IllegalStateException("no tile " + level + "/" + tile));
            read.put(level + "/" + tile, bytes);
            return Hash.at(bytes, at);
        };
    }

    @Override
    public void begin(ChainTip tip, StateOverlay genesis) {
        writer.begin(tip, genesis);
        remember(Trees.of(genesis));
    }

    @Override
    public void commit(ExecutedBlock block) {
        commit(List.of(block), Trees.of(block.changes()));
    }

    /** Stores in one write exactly what a commit of each of these blocks would leave. */
    void commit(List<ExecutedBlock> blocks, Trees changes) {
        writer.commit(blocks, changes);
        remember(changes);
    }

    @Override
    public Optional<BatchPlace> batch(String batchId) {
        if (!Hash.isHex(batchId)) {
            return Optional.empty();
        }
        return database.getSeldomPresent(database.newest(), StateKeys.batch(batchId))
                .map(ByteBuffer::wrap)
                .map(b -> new BatchPlace(b.getLong(), b.getLong(), b.getLong()));
    }

    @Override
    public Snapshot snapshot() {
        org.rocksdb.Snapshot snapshot = database.read(RocksDB::getSnapshot);
        ReadOptions reading = new ReadOptions().setSnapshot(snapshot);
        LedgerState view = new View(reading);
        return new Snapshot() {
            @Override
            public LedgerState state() {
                return view;
            }

            @Override
            public void close() {
                reading.close();
                database.release(snapshot);
            }
        };
    }

    /** All keys with their present values, ascending; for comparing two stores. Close it before the store. */
    RocksIterator everything() {
        return database.read(db -> db.newIterator(database.newest()));
    }

    @Override
    public void clear() {
        database.write((batch, db) -> batch.deleteRange(new byte[0], new byte[] {(byte) 0xff}));
        values.clear();
        nodes.clear();
        items.clear();
    }

    @Override
    public void close() {
        database.close();
    }
}
