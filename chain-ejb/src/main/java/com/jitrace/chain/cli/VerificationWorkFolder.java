package com.jitrace.chain.cli;

import com.jitrace.chain.adapter.rocksdb.BufferedState;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.node.StateStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The folder in which a verification replays the state, so that memory stays limited. A kept folder contains {@code state/} and {@code
 * verified.json} {@code {chain,note}} with the last certificate, so that a later run can continue. A temporary folder is deleted.
 */
final class VerificationWorkFolder implements AutoCloseable {
    private static final String FILE = "verified.json";

    /** Where the last certificate is kept. */
    private final Optional<Path> file;

    private final Optional<Path> temporary;
    private final StateStore state;

    private VerificationWorkFolder(StateStore state, Optional<Path> file, Optional<Path> temporary) {
        this.state = state;
        this.file = file;
        this.temporary = temporary;
    }

    /** Needs neither a folder nor RocksDB, but heap for the whole state. */
    static VerificationWorkFolder inMemory() {
        return new VerificationWorkFolder(new MemoryState(), Optional.empty(), Optional.empty());
    }

    static VerificationWorkFolder temporary() throws IOException {
        Path folder = Files.createTempDirectory("jitrace-verify");
        return new VerificationWorkFolder(
                BufferedState.forReplay(folder.resolve("state")), Optional.empty(), Optional.of(folder));
    }

    /** Opens a folder of an earlier run for this chain, or creates one; throws an IOException if it belongs to another chain. */
    static VerificationWorkFolder kept(Path folder, String chainId) throws IOException {
        Files.createDirectories(folder);
        VerificationWorkFolder workplace = new VerificationWorkFolder(
                BufferedState.forReplay(folder.resolve("state")), Optional.of(folder.resolve(FILE)), Optional.empty());
        Optional<CanonicalJson> written = workplace.written();
        if (written.isPresent() && !written.get().text("chain").equals(chainId)) {
            workplace.close();
            throw new IOException(folder + " holds what was verified of chain "
                    + written.get().text("chain") + ", not of " + chainId);
        }
        if (written.isEmpty()) {
            workplace.state.clear();
        }
        return workplace;
    }

    private Optional<CanonicalJson> written() throws IOException {
        if (file.filter(Files::exists).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(CanonicalJson.parse(Files.readAllBytes(file.get())));
        } catch (MalformedStatementException e) {
            throw new IOException(file.get() + " is damaged, delete the folder to begin anew: " + e.getMessage(), e);
        }
    }

    StateStore state() {
        return state;
    }

    /** The last certificate that an earlier run verified. */
    Optional<String> note() throws IOException {
        return written().flatMap(w -> w.optionalText("note"));
    }

    /** Stores the chain's id and the certificate of the last block in the state. */
    void keep(String chainId, Optional<String> note) throws IOException {
        if (file.isPresent() && state instanceof BufferedState onDisk) {
            onDisk.written();
            Path next = file.get().resolveSibling(FILE + ".next");
            Files.write(
                    next,
                    CanonicalJson.EMPTY
                            .with("chain", chainId)
                            .withText("note", note)
                            .canonical());
            Files.move(next, file.get(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    @Override
    public void close() throws IOException {
        state.close();
        if (temporary.isPresent()) {
            new FolderFiles(temporary.get()).delete();
        }
    }
}
