package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.adapter.rocksdb.StateWriter.Trees;
import com.jitrace.chain.block.Executed;
import com.jitrace.chain.block.Tip;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.ledger.Overlay;
import com.jitrace.chain.ledger.State;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemTree;
import com.jitrace.chain.merkle.StateTree;
import com.jitrace.chain.merkle.Tiles;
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

    private final Database database;
    private final StateWriter writer;
    private final Recent<String, CanonicalJson> values = new Recent<>(RECENT_VALUES_MAX);
    private final Recent<StateTree.Place, StateTree.Node> nodes = new Recent<>(RECENT_NODES_MAX);
    private final Recent<ItemTree.Place, ItemTree.Node> items = new Recent<>(RECENT_NODES_MAX);

    private RocksState(Database database) {
        this.database = database;
        this.writer = new StateWriter(database);
    }

    public static RocksState open(Path folder) throws IOException {
        return new RocksState(Database.open(folder));
    }

    /** The state of a snapshot, read directly from the store. */
    private final class View implements State {
        private final ReadOptions reading;

        private View(ReadOptions reading) {
            this.reading = reading;
        }

        @Override
        public Optional<CanonicalJson> value(String key) {
            return database.get(reading, Keys.value(key)).map(CanonicalJson::parse);
        }

        @Override
        public Optional<Long> nonce(String author, String nonce) {
            return database.getSeldomPresent(reading, Keys.nonce(author, nonce))
                    .map(bytes -> ByteBuffer.wrap(bytes).getLong());
        }

        @Override
        public Optional<CanonicalJson> past(String batchId) {
            return database.get(reading, Keys.past(batchId)).map(CanonicalJson::parse);
        }

        @Override
        public Optional<StateTree.Node> node(StateTree.Place place) {
            return database.get(reading, Keys.node(place)).map(Records::node);
        }

        @Override
        public ItemTree.Node node(ItemTree.Place place) {
            return database.get(reading, Keys.item(place))
                    .map(Records::item)
                    .orElseThrow(() -> new IllegalStateException("no node at " + place));
        }
    }

    /** The newest state, with a cache of decoded values. */
    private final class Newest implements State {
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
        public Optional<StateTree.Node> node(StateTree.Place place) {
            return nodes.get(place, below::node);
        }

        @Override
        public ItemTree.Node node(ItemTree.Place place) {
            return isCached(place)
                    ? items.get(place, p -> Optional.of(below.node(p))).orElseThrow()
                    : below.node(place);
        }
    }

    private static boolean isCached(ItemTree.Place place) {
        return place.height() >= CACHED_ITEM_HEIGHT_MIN;
    }

    private void remember(Trees changes) {
        values.written(changes.values());
        nodes.written(changes.nodes());
        Map<ItemTree.Place, ItemTree.Node> upper = new HashMap<>();
        changes.items().forEach((place, node) -> {
            if (isCached(place)) {
                upper.put(place, node);
            }
        });
        items.written(upper);
    }

    @Override
    public Optional<Tip> tip() {
        return database.get(database.newest(), Keys.MARKER)
                .map(Records::tip)
                .filter(tip -> database.read(db -> Heights.whole(db, tip.height())));
    }

    @Override
    public State state() {
        return new Newest();
    }

    @Override
    public Tiles.Source tiles() {
        Map<String, byte[]> read = new HashMap<>();
        return (level, index) -> {
            long tile = index / Tiles.WIDTH;
            int at = (int) (index % Tiles.WIDTH) * Hash.BYTES;
            byte[] known = read.get(level + "/" + tile);
            byte[] bytes = known != null && known.length > at
                    ? known
                    : database.get(database.newest(), Keys.tile(level, tile))
                            .orElseThrow(() -> new IllegalStateException("no tile " + level + "/" + tile));
            read.put(level + "/" + tile, bytes);
            return Hash.at(bytes, at);
        };
    }

    @Override
    public void begin(Tip tip, Overlay genesis) {
        writer.begin(tip, genesis);
        remember(Trees.of(genesis));
    }

    @Override
    public void commit(Executed block) {
        commit(List.of(block), Trees.of(block.changes()));
    }

    /** Stores in one write exactly what a commit of each of these blocks would leave. */
    void commit(List<Executed> blocks, Trees changes) {
        writer.commit(blocks, changes);
        remember(changes);
    }

    @Override
    public Optional<BatchPlace> batch(String batchId) {
        if (!Hash.isHex(batchId)) {
            return Optional.empty();
        }
        return database.getSeldomPresent(database.newest(), Keys.batch(batchId))
                .map(ByteBuffer::wrap)
                .map(b -> new BatchPlace(b.getLong(), b.getLong(), b.getLong()));
    }

    @Override
    public Snapshot snapshot() {
        org.rocksdb.Snapshot snapshot = database.read(RocksDB::getSnapshot);
        ReadOptions reading = new ReadOptions().setSnapshot(snapshot);
        State view = new View(reading);
        return new Snapshot() {
            @Override
            public State state() {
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
