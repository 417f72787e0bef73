package com.jitrace.chain.wiring;

import com.jitrace.chain.adapter.rocksdb.RocksState;
import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.node.EpochDocumentCheck;
import com.jitrace.chain.node.EpochReportSigner;
import com.jitrace.chain.node.StoredChain;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The data folder of a stopped node ({@code chain/} or its parent). Its lock is held, so that the node cannot start meanwhile. */
public final class StoppedNodeFolder implements AutoCloseable {
    private final ChainFolder folder;
    private final FileChannel lock;
    private final StoredChain archive;

    private StoppedNodeFolder(ChainFolder folder, FileChannel lock, StoredChain archive) {
        this.folder = folder;
        this.lock = lock;
        this.archive = archive;
    }

    public static StoppedNodeFolder open(Path given) throws IOException {
        Path path = Files.exists(given.resolve("genesis.json")) ? given : given.resolve("chain");
        Genesis genesis = Genesis.parse(Files.readAllBytes(path.resolve("genesis.json")));
        ChainFolder folder = new ChainFolder(path);
        FileChannel lock = folder.lock();
        try {
            EpochDocuments epochs = folder.epochs(genesis);
            return new StoppedNodeFolder(
                    folder,
                    lock,
                    new StoredChain(
                            genesis,
                            epochs,
                            folder.identity(genesis, epochs),
                            SegmentBlockStore.open(path, genesis.chainId()),
                            RocksState.open(path.resolve("state"))));
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    public StoredChain archive() {
        return archive;
    }

    /** Ends this validator's part in the present epoch. Its vote key for the next epoch is stored before. */
    public EpochReportSigner.Result report() throws IOException {
        long next = archive.epochs().present(archive.genesis()) + 1;
        VerificationKey vkey = new VerificationKey(
                archive.identity().name(), folder.voteKey(next).publicKey());
        return EpochReportSigner.report(archive, vkey);
    }

    /**
     * Installs an epoch document durably; the node uses it from its next start on. Returns why it is not valid here, or empty if it is installed.
     */
    public Optional<String> install(EpochDocument document) throws IOException {
        List<EpochDocument> all = new ArrayList<>(archive.epochs().documents());
        if (all.contains(document)) {
            return Optional.empty();
        }
        all.add(document);
        Optional<String> fault;
        try {
            EpochDocuments epochs = EpochDocuments.of(archive.genesis(), all);
            fault = EpochDocumentCheck.fault(
                    new StoredChain(archive.genesis(), epochs, archive.identity(), archive.blocks(), archive.state()));
        } catch (IllegalArgumentException e) {
            fault = Optional.of(String.valueOf(e.getMessage()));
        }
        if (fault.isEmpty()) {
            folder.install(document);
        }
        return fault;
    }

    @Override
    public void close() throws IOException {
        archive.state().close();
        archive.blocks().close();
        lock.close();
    }
}
