package com.jitrace.chain.adapter.rocksdb;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.entry.MalformedStatementException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Logger;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileReader;
import org.rocksdb.WALRecoveryMode;

/**
 * Verifies the state store of a stopped node without changing a byte. First it verifies the checksums of every file, then it compares every key
 * with a store that was replayed from the blocks. Files on which the state does not depend (LOG, LOCK, OPTIONS, IDENTITY) are not read.
 */
public final class StateAudit implements AutoCloseable {
    private static final long REPORT_KEYS = 4_096;

    /** The store's files are damaged or incomplete. */
    public static final class Damaged extends Exception {
        Damaged(String where) {
            super(where);
        }
    }

    static {
        RocksDB.loadLibrary();
    }

    private final Options options;
    private final Logger silent;
    private final RocksDB db;

    private StateAudit(Options options, Logger silent, RocksDB db) {
        this.options = options;
        this.silent = silent;
        this.db = db;
    }

    /** Verifies all files and opens the store. Returns empty if there is none; that is no fault, because the node rebuilds it. */
    public static Optional<StateAudit> open(Path folder) throws IOException, Damaged {
        if (!Files.isDirectory(folder) || !Files.exists(folder.resolve("CURRENT"))) {
            if (hasTables(folder)) {
                throw new Damaged("state/CURRENT is missing");
            }
            return Optional.empty();
        }
        Options options = new Options();
        Logger silent = new Silent();
        options.setParanoidChecks(true)
                .setWalRecoveryMode(WALRecoveryMode.AbsoluteConsistency)
                .setLogger(silent);
        try {
            checkFiles(folder);
            RocksDB db = RocksDB.openReadOnly(options, folder.toString());
            StateAudit audit = new StateAudit(options, silent, db);
            db.verifyChecksum();
            return Optional.of(audit);
        } catch (RocksDBException e) {
            options.close();
            silent.close();
            throw new Damaged("state: " + e.getMessage());
        } catch (Damaged e) {
            options.close();
            silent.close();
            throw e;
        }
    }

    private static boolean hasTables(Path folder) throws IOException {
        return Files.isDirectory(folder) && list(folder).stream().anyMatch(f -> name(f).endsWith(".sst"));
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static void checkFiles(Path folder) throws IOException, Damaged {
        byte[] current = Files.readAllBytes(folder.resolve("CURRENT"));
        String manifest = new String(current, StandardCharsets.ISO_8859_1);
        if (!manifest.matches("MANIFEST-[0-9]{6,}\n") || !Files.exists(folder.resolve(manifest.strip()))) {
            throw new Damaged("state/CURRENT does not name the manifest");
        }
        for (Path file : list(folder)) {
            String name = name(file);
            if (name.startsWith("MANIFEST-") || name.endsWith(".log")) {
                Optional<String> fault = RocksRecordFileCheck.fault(file);
                if (fault.isPresent()) {
                    throw new Damaged("state/" + name + ": " + fault.get());
                }
            } else if (name.endsWith(".sst")) {
                checkTable(file);
            } else if (!name.equals("CURRENT") && !isBesideTheState(name)) {
                throw new Damaged("state/" + name + " does not belong there");
            }
        }
    }

    /** Files that RocksDB writes for logging or for itself, and on which the state does not depend. */
    public static boolean isBesideTheState(String name) {
        return name.equals("LOCK") || name.equals("IDENTITY") || name.startsWith("LOG") || name.startsWith("OPTIONS-");
    }

    private static void checkTable(Path file) throws Damaged {
        try (Options plain = new Options();
                SstFileReader reader = new SstFileReader(plain)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        } catch (RocksDBException e) {
            throw new Damaged("state/" + name(file) + ": " + e.getMessage());
        }
    }

    /** The block after which this state was written; empty if the store is empty. */
    public Optional<ChainTip> tip() throws Damaged {
        try {
            byte[] marker = db.get(StateKeys.MARKER);
            return marker == null ? Optional.empty() : Optional.of(StateValueCodec.tip(marker));
        } catch (RocksDBException | MalformedStatementException | IllegalStateException | IllegalArgumentException e) {
            throw new Damaged("state: the marker of its block is not readable: " + e.getMessage());
        }
    }

    /** The first keys that are missing, wrong or surplus, at most {@code placesMax}; empty if both stores are equal. */
    public List<String> differences(RocksState replayed, int placesMax, LongConsumer keysSoFar) throws Damaged {
        List<String> places = new ArrayList<>();
        long keys = 0;
        try (ReadOptions reading = new ReadOptions().setVerifyChecksums(true).setFillCache(false);
                RocksIterator own = db.newIterator(reading);
                RocksIterator right = replayed.everything()) {
            own.seekToFirst();
            right.seekToFirst();
            while (places.size() < placesMax && (own.isValid() || right.isValid())) {
                compare(own, right).ifPresent(places::add);
                if (++keys % REPORT_KEYS == 0) {
                    keysSoFar.accept(keys);
                }
            }
            own.status();
        } catch (RocksDBException e) {
            throw new Damaged("state: " + e.getMessage());
        }
        keysSoFar.accept(keys);
        return places;
    }

    /** Compares the present keys of both stores, and advances the one that is behind, or both. */
    private static Optional<String> compare(RocksIterator own, RocksIterator right) {
        int order = !own.isValid() ? 1 : !right.isValid() ? -1 : Arrays.compareUnsigned(own.key(), right.key());
        if (order < 0) {
            String place = StateKeys.named(own.key());
            own.next();
            return Optional.of("state: surplus " + place);
        } else if (order > 0) {
            String place = StateKeys.named(right.key());
            right.next();
            return Optional.of("state: missing " + place);
        }
        Optional<String> wrong = Arrays.equals(own.value(), right.value())
                ? Optional.empty()
                : Optional.of("state: wrong " + StateKeys.named(own.key()));
        own.next();
        right.next();
        return wrong;
    }

    @Override
    public void close() {
        db.close();
        options.close();
        silent.close();
    }

    /** Without a logger, RocksDB would write its own LOG into a folder that must not be changed. */
    private static final class Silent extends Logger {
        Silent() {
            super(InfoLogLevel.FATAL_LEVEL);
        }

        @Override
        protected void log(InfoLogLevel level, String message) {
            // errors are thrown as exceptions
        }
    }
}
