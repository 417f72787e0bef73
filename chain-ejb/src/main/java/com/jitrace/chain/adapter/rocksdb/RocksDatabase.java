package com.jitrace.chain.adapter.rocksdb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
import org.rocksdb.Snapshot;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** The open RocksDB of a state, with its settings. A failure becomes an UncheckedIOException that says what to do. */
final class RocksDatabase implements AutoCloseable {
    private static final long CACHE_BYTES = 32L << 20;
    private static final long BUFFER_BYTES = 16L << 20;
    /** Keys are hashes, so each compaction writes a whole level again; twice the default halves that. */
    private static final int FILES_BEFORE_COMPACTION = 8;

    private static final int BLOOM_BITS = 10;

    private static final double MEMTABLE_BLOOM_SHARE = 0.05;
    private static final String AGAIN =
            "It can be made again from the blocks: stop the node, remove its folder chain/state, start the node";
    private static final String FULL = "The disk is full: free some space on it, then start the node again";

    @FunctionalInterface
    interface Reading<T> {
        T from(RocksDB db) throws RocksDBException;
    }

    @FunctionalInterface
    interface Changes {
        void addTo(WriteBatch batch, RocksDB db) throws RocksDBException;
    }

    private final Options options;
    private final RocksDB db;
    private final ReadOptions newest = new ReadOptions();
    private final WriteOptions writing = new WriteOptions();
    private final NativeCallGuard calls = new NativeCallGuard();

    private RocksDatabase(Options options, RocksDB db) {
        this.options = options;
        this.db = db;
    }

    /** Unpacks the native library beside the state, under a fixed name. In the temporary folder every killed node would leave 14 MB. */
    private static void loadLibrary(Path folder) throws IOException {
        Files.createDirectories(folder);
        NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
        RocksDB.loadLibrary();
    }

    static RocksDatabase open(Path folder) throws IOException {
        Files.createDirectories(folder);
        loadLibrary(folder.resolveSibling("native"));
        Options options = new Options()
                .setCreateIfMissing(true)
                .setWriteBufferSize(BUFFER_BYTES)
                .setKeepLogFileNum(2)
                // the files of the first level are soon written again
                .setCompressionPerLevel(List.of(CompressionType.NO_COMPRESSION, CompressionType.LZ4_COMPRESSION))
                .setLevel0FileNumCompactionTrigger(FILES_BEFORE_COMPACTION)
                // most look-ups are for absent keys: a new batch, an unused nonce
                .setMemtablePrefixBloomSizeRatio(MEMTABLE_BLOOM_SHARE)
                .setMemtableWholeKeyFiltering(true)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(new LRUCache(CACHE_BYTES))
                        .setFilterPolicy(new BloomFilter(BLOOM_BITS)));
        try {
            return new RocksDatabase(options, RocksDB.open(options, folder.toString()));
        } catch (RocksDBException e) {
            options.close();
            throw new IOException(
                    "the state in " + folder + " cannot be opened: " + e.getMessage() + ". " + remedy(e), e);
        }
    }

    Optional<byte[]> get(ReadOptions reading, byte[] key) {
        return call(() -> Optional.ofNullable(db.get(reading, key)));
    }

    /** Asks the Bloom filters first, which is several times faster than RocksDB's {@code get} of an absent key. */
    Optional<byte[]> getSeldomPresent(ReadOptions reading, byte[] key) {
        return call(() -> db.keyMayExist(reading, key, null)) ? get(reading, key) : Optional.empty();
    }

    private <T> T call(NativeCallGuard.Work<T> work) {
        try {
            return calls.call(work);
        } catch (RocksDBException e) {
            throw new UncheckedIOException(
                    new IOException("the state cannot be used: " + e.getMessage() + ". " + remedy(e), e));
        }
    }

    /** What to do about a failure. A full disk has damaged nothing, so the state need not be made again. */
    static String remedy(RocksDBException e) {
        return e.getStatus() != null && e.getStatus().getSubCode() == Status.SubCode.NoSpace ? FULL : AGAIN;
    }

    /** Reads without a snapshot. */
    ReadOptions newest() {
        return newest;
    }

    <T> T read(Reading<T> reading) {
        return call(() -> reading.from(db));
    }

    /** One atomic write, without a sync. */
    void write(Changes changes) {
        try (WriteBatch batch = new WriteBatch()) {
            call(() -> {
                changes.addTo(batch, db);
                db.write(writing, batch);
                return batch;
            });
        }
    }

    void release(Snapshot snapshot) {
        calls.release(() -> db.releaseSnapshot(snapshot));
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
