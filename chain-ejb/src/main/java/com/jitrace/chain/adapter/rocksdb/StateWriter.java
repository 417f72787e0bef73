package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.block.Executed;
import com.jitrace.chain.block.Tip;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.ledger.Overlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemTree;
import com.jitrace.chain.merkle.StateTree;
import com.jitrace.chain.merkle.Tiles;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Writes the changes of blocks as keys and values, and deletes what has expired. Not thread-safe. */
final class StateWriter {
    /** The values and tree nodes that one or more blocks leave. */
    record Trees(
            Map<String, CanonicalJson> values,
            Map<StateTree.Place, StateTree.Node> nodes,
            Map<ItemTree.Place, ItemTree.Node> items) {
        static Trees of(Overlay changes) {
            return new Trees(changes.values(), changes.nodes(), changes.items());
        }
    }

    private final Database database;
    private final Expiring expiries = new Expiring(Keys::expiriesBefore);
    private final Expiring pasts = new Expiring(Keys::pastsOf);

    StateWriter(Database database) {
        this.database = database;
    }

    void begin(Tip tip, Overlay genesis) {
        database.write((batch, db) -> {
            put(batch, Trees.of(genesis));
            putNonces(batch, genesis, tip.time());
            batch.put(Keys.height(tip.height()), new byte[0]);
            batch.put(Keys.MARKER, Records.tip(tip));
        });
    }

    void commit(List<Executed> blocks, Trees changes) {
        long time = blocks.getLast().header().time();
        database.write((batch, db) -> {
            forgetNonces(db, batch, time);
            forgetPasts(db, batch, time - Limits.CORRECTION_AGE_MILLIS_MAX);
            put(batch, changes);
            putTiles(batch, blocks);
            for (Executed block : blocks) {
                putBlock(batch, block, time);
            }
            batch.put(Keys.MARKER, Records.tip(blocks.getLast().tip()));
        });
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

    private static void put(WriteBatch batch, Trees changes) throws RocksDBException {
        put(batch, changes.values(), Keys::value, CanonicalJson::canonical);
        put(batch, changes.nodes(), Keys::node, Records::node);
        put(batch, changes.items(), Keys::item, Records::item);
    }

    private static <K, V> void put(
            WriteBatch batch, Map<K, V> entries, Function<K, byte[]> key, Function<V, byte[]> value)
            throws RocksDBException {
        for (Map.Entry<K, V> entry : entries.entrySet()) {
            batch.put(key.apply(entry.getKey()), value.apply(entry.getValue()));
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
            byte[] stored = database.get(database.newest(), Keys.tile(name.level(), name.tile()))
                    .orElseThrow(() -> new IllegalStateException("no tile " + name));
            tile.write(stored, 0, before);
        }
        return tile;
    }

    /** Deletes nonces whose notAfter has passed: their batches can no longer be replayed. */
    private void forgetNonces(RocksDB db, WriteBatch batch, long time) throws RocksDBException {
        expiries.before(db, time, (key, empty) -> {
            String name = new String(key, 9, key.length - 9, StandardCharsets.US_ASCII);
            batch.delete(key);
            batch.delete(Keys.nonce(name.substring(0, 32), name.substring(32)));
        });
    }

    private void putPasts(WriteBatch batch, Overlay changes, long time) throws RocksDBException {
        put(batch, changes.pasts(), Keys::past, Function.identity());
        if (!changes.pasts().isEmpty()) {
            batch.put(Keys.pastsOf(time), Keys.batchIds(changes.pasts().keySet()));
            pasts.added(time);
        }
    }

    /** Deletes prior values that are too old for corrections. */
    private void forgetPasts(RocksDB db, WriteBatch batch, long time) throws RocksDBException {
        pasts.before(db, time, (key, batchIds) -> {
            batch.delete(key);
            for (String batchId : Keys.batchIds(batchIds)) {
                batch.delete(Keys.past(batchId));
            }
        });
    }
}
