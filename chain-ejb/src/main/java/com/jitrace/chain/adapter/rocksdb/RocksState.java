package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.block.Executed;
import com.jitrace.chain.block.Tip;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.ledger.Overlay;
import com.jitrace.chain.ledger.State;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemTree;
import com.jitrace.chain.merkle.StateTree;
import com.jitrace.chain.merkle.Tiles;
import com.jitrace.chain.node.StateStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.LRUCache;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The state in RocksDB. The changes of a block and the marker with its height are one atomic write without a sync. After a power failure the marker
 * may be some blocks behind; these are replayed from the segments.
 */
public final class RocksState implements StateStore {
    private static final long CACHE_BYTES = 32L << 20;
    private static final long BUFFER_BYTES = 16L << 20;
    /** Keys are hashes, so each compaction writes a whole level again; twice the default halves that. */
    private static final int FILES_BEFORE_COMPACTION = 8;

    private static final int BLOOM_BITS = 10;
    private static final double MEMTABLE_BLOOM_SHARE = 0.05;
    private static final String AGAIN =
            "It can be made again from the blocks: stop the node, remove its folder chain/state, start the node";
    private static final String FULL = "The disk is full: free some space on it, then start the node again";
    private static final int RECENT_VALUES_MAX = 10_000;
    private static final int RECENT_NODES_MAX = 50_000;

    private final Options options;
    private final RocksDB db;
    private final ReadOptions newest = new ReadOptions();
    private final WriteOptions writing = new WriteOptions();
    private final Recent<String, CanonicalJson> values = new Recent<>(RECENT_VALUES_MAX);
    private final Recent<StateTree.Place, StateTree.Node> nodes = new Recent<>(RECENT_NODES_MAX);
    private final Recent<ItemTree.Place, ItemTree.Node> items = new Recent<>(RECENT_NODES_MAX);
    private final Expiring expiries = new Expiring(Keys::expiriesBefore);
    private final Expiring pasts = new Expiring(Keys::pastsOf);
    private final NativeCalls calls = new NativeCalls();

    private RocksState(Options options, RocksDB db) {
        this.options = options;
        this.db = db;
    }

    /** Unpacks the native library beside the state, under a fixed name. In the temporary folder every killed node would leave 14 MB. */
    private static void loadLibrary(Path folder) throws IOException {
        Files.createDirectories(folder);
        NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
        RocksDB.loadLibrary();
    }

    public static RocksState open(Path folder) throws IOException {
        Files.createDirectories(folder);
        loadLibrary(folder.resolveSibling("native"));
        Options options = new Options()
                .setCreateIfMissing(true)
                .setWriteBufferSize(BUFFER_BYTES)
                .setKeepLogFileNum(2)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setLevel0FileNumCompactionTrigger(FILES_BEFORE_COMPACTION)
                // most look-ups are for absent keys: a new batch, an unused nonce
                .setMemtablePrefixBloomSizeRatio(MEMTABLE_BLOOM_SHARE)
                .setMemtableWholeKeyFiltering(true)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(new LRUCache(CACHE_BYTES))
                        .setFilterPolicy(new BloomFilter(BLOOM_BITS)));
        try {
            return new RocksState(options, RocksDB.open(options, folder.toString()));
        } catch (RocksDBException e) {
            options.close();
            throw new IOException(
                    "the state in " + folder + " cannot be opened: " + e.getMessage() + ". " + remedy(e), e);
        }
    }

    private Optional<byte[]> get(ReadOptions reading, byte[] key) {
        return get(reading, key, false);
    }

    /** Asks the Bloom filters first, which is several times faster than RocksDB's {@code get} of an absent key. */
    private Optional<byte[]> getSeldomPresent(ReadOptions reading, byte[] key) {
        return get(reading, key, true);
    }

    private Optional<byte[]> get(ReadOptions reading, byte[] key, boolean filtered) {
        try {
            return calls.call(() -> filtered && !db.keyMayExist(reading, key, null)
                    ? Optional.empty()
                    : Optional.ofNullable(db.get(reading, key)));
        } catch (RocksDBException e) {
            throw broken(e);
        }
    }

    private static UncheckedIOException broken(RocksDBException e) {
        return new UncheckedIOException(
                new IOException("the state cannot be used: " + e.getMessage() + ". " + remedy(e), e));
    }

    /** What to do about a failure. A full disk has damaged nothing, so the state need not be made again. */
    static String remedy(RocksDBException e) {
        return e.getStatus() != null && e.getStatus().getSubCode() == Status.SubCode.NoSpace ? FULL : AGAIN;
    }

    /** The state of a snapshot, read directly from the store. */
    private final class View implements State {
        private final ReadOptions reading;

        private View(ReadOptions reading) {
            this.reading = reading;
        }

        @Override
        public Optional<CanonicalJson> value(String key) {
            return get(reading, Keys.value(key)).map(CanonicalJson::parse);
        }

        @Override
        public Optional<Long> nonce(String author, String nonce) {
            return getSeldomPresent(reading, Keys.nonce(author, nonce))
                    .map(bytes -> ByteBuffer.wrap(bytes).getLong());
        }

        @Override
        public Optional<CanonicalJson> past(String batchId) {
            return get(reading, Keys.past(batchId)).map(CanonicalJson::parse);
        }

        @Override
        public Optional<StateTree.Node> node(StateTree.Place place) {
            return get(reading, Keys.node(place)).map(Records::node);
        }

        @Override
        public ItemTree.Node node(ItemTree.Place place) {
            return get(reading, Keys.item(place))
                    .map(Records::item)
                    .orElseThrow(() -> new IllegalStateException("no node at " + place));
        }
    }

    /** The newest state, with a cache of decoded values. */
    private final class Newest implements State {
        private final View below = new View(newest);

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
            return items.get(place, p -> Optional.of(below.node(p))).orElseThrow();
        }
    }

    /** The values and tree nodes that one or more blocks leave. */
    record Trees(
            Map<String, CanonicalJson> values,
            Map<StateTree.Place, StateTree.Node> nodes,
            Map<ItemTree.Place, ItemTree.Node> items) {
        static Trees of(Overlay changes) {
            return new Trees(changes.values(), changes.nodes(), changes.items());
        }
    }

    private void remember(Trees changes) {
        values.written(changes.values());
        nodes.written(changes.nodes());
        items.written(changes.items());
    }

    @Override
    public Optional<Tip> tip() {
        try {
            return calls.call(
                    () -> get(newest, Keys.MARKER).map(Records::tip).filter(tip -> Heights.whole(db, tip.height())));
        } catch (RocksDBException e) {
            throw broken(e);
        }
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
                    : get(newest, Keys.tile(level, tile))
                            .orElseThrow(() -> new IllegalStateException("no tile " + level + "/" + tile));
            read.put(level + "/" + tile, bytes);
            return Hash.at(bytes, at);
        };
    }

    @Override
    public void begin(Tip tip, Overlay genesis) {
        try (WriteBatch batch = new WriteBatch()) {
            put(batch, Trees.of(genesis));
            putNonces(batch, genesis, tip.time());
            batch.put(Keys.height(tip.height()), new byte[0]);
            batch.put(Keys.MARKER, Records.tip(tip));
            write(batch);
            remember(Trees.of(genesis));
        } catch (RocksDBException e) {
            throw broken(e);
        }
    }

    @Override
    public void commit(Executed block) {
        commit(List.of(block), Trees.of(block.changes()));
    }

    /** Stores in one write exactly what a commit of each of these blocks would leave. */
    void commit(List<Executed> blocks, Trees changes) {
        long time = blocks.getLast().header().time();
        try (WriteBatch batch = new WriteBatch()) {
            calls.call(() -> {
                forget(batch, time);
                forgetPasts(batch, time - Limits.CORRECTION_AGE_MILLIS_MAX);
                return batch;
            });
            put(batch, changes);
            putTiles(batch, blocks);
            for (Executed block : blocks) {
                putBlock(batch, block, time);
            }
            batch.put(Keys.MARKER, Records.tip(blocks.getLast().tip()));
            write(batch);
            remember(changes);
        } catch (RocksDBException e) {
            throw broken(e);
        }
    }

    private void putBlock(WriteBatch batch, Executed block, long newestTime) throws RocksDBException {
        long time = block.header().time();
        putNonces(batch, block.changes(), newestTime);
        if (time >= newestTime - Limits.CORRECTION_AGE_MILLIS_MAX) {
            putPasts(batch, block.changes(), time);
        }
        for (Executed.Placed placed : block.batches()) {
            batch.put(Keys.batch(placed.batchId()), Records.longs(block.header().height(), placed.firstIndex(), time));
        }
        batch.put(Keys.height(block.tip().height()), new byte[0]);
    }

    private void write(WriteBatch batch) throws RocksDBException {
        calls.call(() -> {
            db.write(writing, batch);
            return batch;
        });
    }

    private void put(WriteBatch batch, Trees changes) throws RocksDBException {
        for (var value : changes.values().entrySet()) {
            batch.put(Keys.value(value.getKey()), value.getValue().canonical());
        }
        for (var node : changes.nodes().entrySet()) {
            batch.put(Keys.node(node.getKey()), Records.node(node.getValue()));
        }
        for (var item : changes.items().entrySet()) {
            batch.put(Keys.item(item.getKey()), Records.item(item.getValue()));
        }
    }

    private void putNonces(WriteBatch batch, Overlay changes, long time) throws RocksDBException {
        for (var nonce : changes.nonces().entrySet()) {
            if (nonce.getValue() < time) {
                continue;
            }
            String name = nonce.getKey().author() + nonce.getKey().nonce();
            batch.put(Keys.nonce(nonce.getKey().author(), nonce.getKey().nonce()), Records.longs(nonce.getValue()));
            batch.put(Keys.expiry(nonce.getValue(), name), new byte[0]);
            expiries.added(nonce.getValue());
        }
    }

    /** Appends the new hashes to the last tile of each level. */
    private void putTiles(WriteBatch batch, List<Executed> blocks) throws RocksDBException {
        Map<TileName, ByteArrayOutputStream> tiles = new HashMap<>();
        for (Executed block : blocks) {
            for (Executed.TileHash hash : block.tileHashes()) {
                TileName name = new TileName(hash.level(), hash.index() / Tiles.WIDTH);
                ByteArrayOutputStream tile = tiles.computeIfAbsent(name, n -> begun(n, hash.index()));
                tile.writeBytes(hash.hash().bytes());
            }
        }
        for (var tile : tiles.entrySet()) {
            TileName name = tile.getKey();
            batch.put(Keys.tile(name.level(), name.tile()), tile.getValue().toByteArray());
        }
    }

    private record TileName(int level, long tile) {}

    /** The content of a tile before the hash with this index. */
    private ByteArrayOutputStream begun(TileName name, long index) {
        int before = (int) (index % Tiles.WIDTH) * Hash.BYTES;
        ByteArrayOutputStream tile = new ByteArrayOutputStream(Tiles.WIDTH * Hash.BYTES);
        if (before > 0) {
            byte[] stored = get(newest, Keys.tile(name.level(), name.tile()))
                    .orElseThrow(() -> new IllegalStateException("no tile " + name));
            tile.write(stored, 0, before);
        }
        return tile;
    }

    /** Deletes nonces whose notAfter has passed: their batches can no longer be replayed. */
    private void forget(WriteBatch batch, long time) throws RocksDBException {
        expiries.before(db, time, (key, empty) -> {
            String name = new String(key, 9, key.length - 9, StandardCharsets.US_ASCII);
            batch.delete(key);
            batch.delete(Keys.nonce(name.substring(0, 32), name.substring(32)));
        });
    }

    private void putPasts(WriteBatch batch, Overlay changes, long time) throws RocksDBException {
        for (var past : changes.pasts().entrySet()) {
            batch.put(Keys.past(past.getKey()), past.getValue());
        }
        if (!changes.pasts().isEmpty()) {
            batch.put(Keys.pastsOf(time), Keys.batchIds(changes.pasts().keySet()));
            pasts.added(time);
        }
    }

    /** Deletes prior values that are too old for corrections. */
    private void forgetPasts(WriteBatch batch, long time) throws RocksDBException {
        pasts.before(db, time, (key, batchIds) -> {
            batch.delete(key);
            for (String batchId : Keys.batchIds(batchIds)) {
                batch.delete(Keys.past(batchId));
            }
        });
    }

    @Override
    public Optional<BatchPlace> batch(String batchId) {
        if (!Hash.isHex(batchId)) {
            return Optional.empty();
        }
        return getSeldomPresent(newest, Keys.batch(batchId))
                .map(ByteBuffer::wrap)
                .map(b -> new BatchPlace(b.getLong(), b.getLong(), b.getLong()));
    }

    private org.rocksdb.Snapshot taken() {
        try {
            return calls.call(db::getSnapshot);
        } catch (RocksDBException e) {
            throw broken(e);
        }
    }

    @Override
    public Snapshot snapshot() {
        org.rocksdb.Snapshot snapshot = taken();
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
                calls.release(() -> db.releaseSnapshot(snapshot));
            }
        };
    }

    /** All keys with their present values, ascending; for comparing two stores. Close it before the store. */
    RocksIterator everything() {
        return db.newIterator(newest);
    }

    @Override
    public void clear() {
        try (WriteBatch batch = new WriteBatch()) {
            batch.deleteRange(new byte[0], new byte[] {(byte) 0xff});
            write(batch);
            values.clear();
            nodes.clear();
            items.clear();
        } catch (RocksDBException e) {
            throw broken(e);
        }
    }

    @Override
    public void close() {
        calls.close(() -> {
            newest.close();
            writing.close();
            db.close();
            options.close();
        });
    }
}
