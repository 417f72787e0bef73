package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.merkle.StateMerkleTree;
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
            Map<StateMerkleTree.Place, StateMerkleTree.Node> nodes,
            Map<ItemMerkleTree.Place, ItemMerkleTree.Node> items) {
        static Trees of(StateOverlay changes) {
            return new Trees(changes.values(), changes.nodes(), changes.items());
        }
    }

    private final RocksDatabase database;
    private final TimeSortedRocksKeys expiries = new TimeSortedRocksKeys(StateKeys::expiriesBefore);
    private final TimeSortedRocksKeys pasts = new TimeSortedRocksKeys(StateKeys::pastsOf);

    StateWriter(RocksDatabase database) {
        this.database = database;
    }

    void begin(ChainTip tip, StateOverlay genesis) {
        database.write((batch, db) -> {
            put(batch, Trees.of(genesis));
            putNonces(batch, genesis, tip.time());
            batch.put(StateKeys.height(tip.height()), new byte[0]);
            batch.put(StateKeys.MARKER, StateValueCodec.tip(tip));
        });
    }

    void commit(List<ExecutedBlock> blocks, Trees changes) {
        long time = blocks.getLast().header().time();
        database.write((batch, db) -> {
            forgetNonces(db, batch, time);
            forgetPasts(db, batch, time - ChainLimits.CORRECTION_AGE_MILLIS_MAX);
            put(batch, changes);
            putTiles(batch, blocks);
            for (ExecutedBlock block : blocks) {
                putBlock(batch, block, time);
            }
            batch.put(StateKeys.MARKER, StateValueCodec.tip(blocks.getLast().tip()));
        });
    }

    private void putBlock(WriteBatch batch, ExecutedBlock block, long newestTime) throws RocksDBException {
        long time = block.header().time();
        putNonces(batch, block.changes(), newestTime);
        if (time >= newestTime - ChainLimits.CORRECTION_AGE_MILLIS_MAX) {
            putPasts(batch, block.changes(), time);
        }
        for (ExecutedBlock.Placed placed : block.batches()) {
            batch.put(
                    StateKeys.batch(placed.batchId()),
                    StateValueCodec.longs(block.header().height(), placed.firstIndex(), time));
        }
        batch.put(StateKeys.height(block.tip().height()), new byte[0]);
    }

    private static void put(WriteBatch batch, Trees changes) throws RocksDBException {
        put(batch, changes.values(), StateKeys::value, CanonicalJson::canonical);
        put(batch, changes.nodes(), StateKeys::node, StateValueCodec::node);
        put(batch, changes.items(), StateKeys::item, StateValueCodec::item);
    }

    private static <K, V> void put(
            WriteBatch batch, Map<K, V> entries, Function<K, byte[]> key, Function<V, byte[]> value)
            throws RocksDBException {
        for (Map.Entry<K, V> entry : entries.entrySet()) {
            batch.put(key.apply(entry.getKey()), value.apply(entry.getValue()));
        }
    }

    private void putNonces(WriteBatch batch, StateOverlay changes, long time) throws RocksDBException {
        for (var nonce : changes.nonces().entrySet()) {
            if (nonce.getValue() < time) {
                continue;
            }
            String name = nonce.getKey().author() + nonce.getKey().nonce();
            batch.put(
                    StateKeys.nonce(nonce.getKey().author(), nonce.getKey().nonce()),
                    StateValueCodec.longs(nonce.getValue()));
            batch.put(StateKeys.expiry(nonce.getValue(), name), new byte[0]);
            expiries.added(nonce.getValue());
        }
    }

    /** Appends the new hashes to the last tile of each level. */
    private void putTiles(WriteBatch batch, List<ExecutedBlock> blocks) throws RocksDBException {
        Map<TileName, ByteArrayOutputStream> tiles = new HashMap<>();
        for (ExecutedBlock block : blocks) {
            for (ExecutedBlock.TileHash hash : block.tileHashes()) {
                TileName name = new TileName(hash.level(), hash.index() / MerkleTiles.WIDTH);
                ByteArrayOutputStream tile = tiles.computeIfAbsent(name, n -> begun(n, hash.index()));
                tile.writeBytes(hash.hash().bytes());
            }
        }
        for (var tile : tiles.entrySet()) {
            TileName name = tile.getKey();
            batch.put(StateKeys.tile(name.level(), name.tile()), tile.getValue().toByteArray());
        }
    }

    private record TileName(int level, long tile) {}

    /** The content of a tile before the hash with this index. */
    private ByteArrayOutputStream begun(TileName name, long index) {
        int before = (int) (index % MerkleTiles.WIDTH) * Hash.BYTES;
        ByteArrayOutputStream tile = new ByteArrayOutputStream(MerkleTiles.WIDTH * Hash.BYTES);
        if (before > 0) {
            byte[] stored = database.get(database.newest(), StateKeys.tile(name.level(), name.tile()))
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
            batch.delete(StateKeys.nonce(name.substring(0, 32), name.substring(32)));
        });
    }

    private void putPasts(WriteBatch batch, StateOverlay changes, long time) throws RocksDBException {
        put(batch, changes.pasts(), StateKeys::past, Function.identity());
        if (!changes.pasts().isEmpty()) {
            batch.put(
                    StateKeys.pastsOf(time), StateKeys.batchIds(changes.pasts().keySet()));
            pasts.added(time);
        }
    }

    /** Deletes prior values that are too old for corrections. */
    private void forgetPasts(RocksDB db, WriteBatch batch, long time) throws RocksDBException {
        pasts.before(db, time, (key, batchIds) -> {
            batch.delete(key);
            for (String batchId : StateKeys.batchIds(batchIds)) {
                batch.delete(StateKeys.past(batchId));
            }
        });
    }
}
