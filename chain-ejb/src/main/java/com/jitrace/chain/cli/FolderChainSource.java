package com.jitrace.chain.cli;

import com.jitrace.chain.adapter.rocksdb.BufferedState;
import com.jitrace.chain.adapter.rocksdb.StateAudit;
import com.jitrace.chain.adapter.segment.SegmentBlockStore;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.validator.SigningWatermark;
import com.jitrace.chain.wiring.ChainFolder;
import com.jitrace.chain.wiring.MemberFolderCreator;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The data folder of a stopped node ({@code chain/} or its parent); nothing in it is changed. The node's lock is held, so that the node cannot
 * start meanwhile. The folder of a running node is refused; verify its URL instead.
 */
final class FolderChainSource implements ChainSource {
    private static final int PLACES_MAX = 20;

    private final Path folder;
    private final Optional<FileChannel> lock;
    private final Genesis genesis;
    private final SegmentBlockStore blocks;
    private Optional<StateAudit> state = Optional.empty();
    private Optional<Long> stateHeight = Optional.empty();

    FolderChainSource(Path given) throws IOException {
        this.folder = Files.exists(given.resolve("genesis.json")) ? given : given.resolve("chain");
        byte[] bytes = Files.readAllBytes(folder.resolve("genesis.json"));
        this.lock = lock(folder.resolve("lock"));
        try {
            this.genesis = Genesis.parse(bytes);
            this.blocks = SegmentBlockStore.look(folder, genesis.chainId());
        } catch (MalformedStatementException e) {
            unlock();
            throw MalformedStatementException.form("genesis.json: " + e.detail());
        }
    }

    /** Empty if there is no lock file, as in a copy, or if it is not writable, as on a read-only disk. */
    private static Optional<FileChannel> lock(Path file) throws IOException {
        if (!Files.isWritable(file)) {
            return Optional.empty();
        }
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        try {
            FileLock held = channel.tryLock();
            if (held != null) {
                return Optional.of(channel);
            }
        } catch (OverlappingFileLockException e) {
            channel.close();
            throw inUse(file);
        }
        channel.close();
        throw inUse(file);
    }

    private static IOException inUse(Path file) {
        return new IOException(
                "a node is running on this folder (" + file + " is locked): stop it, or verify its URL instead");
    }

    private void unlock() throws IOException {
        if (lock.isPresent()) {
            lock.get().close();
        }
    }

    @Override
    public Genesis genesis() {
        return genesis;
    }

    @Override
    public EpochDocuments epochs() throws IOException {
        return new ChainFolder(folder).epochs(genesis);
    }

    @Override
    public Optional<String> damage() throws IOException {
        Optional<String> named = otherChain().or(blocks::haltReason);
        if (named.isPresent()) {
            return named;
        }
        try {
            state = StateAudit.open(folder.resolve("state"));
            if (state.isPresent()) {
                stateHeight = state.get().tip().map(ChainTip::height);
            }
            if (stateHeight.filter(h -> h > blocks.certified()).isPresent()) {
                return Optional.of("state: of height " + stateHeight.get() + ", but certificates end at height "
                        + blocks.certified());
            }
            return Optional.empty();
        } catch (StateAudit.Damaged e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** If all other files belong to one chain, but not to this genesis, the genesis file is the one that was changed. */
    private Optional<String> otherChain() throws IOException {
        Set<String> chains = new HashSet<>();
        for (String kind : List.of("segment", "certificate")) {
            try (Stream<Path> files = Files.list(folder.resolve(kind + "s"))) {
                for (Path file : files.toList()) {
                    chains.add(chainOf(file, kind));
                }
            }
        }
        return chains.size() == 1 && !chains.contains("") && !chains.contains(genesis.chainId())
                ? Optional.of("genesis.json: of chain " + genesis.chainId() + ", the blocks are of "
                        + chains.iterator().next())
                : Optional.empty();
    }

    private static String chainOf(Path file, String kind) throws IOException {
        String start = "jitrace/v1/" + kind + " ";
        byte[] head = new byte[start.length() + 2 * Hash.BYTES];
        try (var in = Files.newInputStream(file)) {
            String line = new String(head, 0, in.readNBytes(head, 0, head.length), StandardCharsets.ISO_8859_1);
            return line.startsWith(start) ? line.substring(start.length()) : "";
        }
    }

    @Override
    public List<Claim> blocks(long fromHeight) throws IOException {
        return fromHeight > Math.min(blocks.height(), blocks.certified())
                ? List.of()
                : List.of(new Claim(blocks.body(fromHeight), blocks.certificate(fromHeight)));
    }

    @Override
    public Optional<String> checkpoint() throws IOException {
        return blocks.certified() == 0 ? Optional.empty() : Optional.of(blocks.certificate(blocks.certified()));
    }

    @Override
    public Optional<Long> stateHeight() {
        return stateHeight;
    }

    @Override
    public List<String> wrongState(StateStore replayed, VerificationProgress progress) {
        if (!(replayed instanceof BufferedState onDisk)) {
            throw new IllegalArgumentException("a stored state is compared with a replay on disk");
        }
        try {
            return state.orElseThrow()
                    .differences(
                            onDisk.written(), PLACES_MAX, keys -> progress.also("comparing the state, keys", keys));
        } catch (StateAudit.Damaged e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Verifies the watermark. It must be at the last block, or at the block that waits for its certificate. It may only be lower if the node has
     * peers and no certificate above it contains this node's signature.
     */
    @Override
    public Optional<String> wrongBeside(ChainTip tip, StateStore replayed, VerificationProgress progress)
            throws IOException {
        Path file = folder.resolve("watermark");
        if (!Files.exists(file)) {
            return tip.height() == 0 ? Optional.empty() : Optional.of("watermark: there is none");
        }
        try {
            SigningWatermark stored = watermark(CanonicalJson.parse(Files.readAllBytes(file)));
            SigningWatermark last = blocks.journalled() ? blocks.watermark() : stored;
            SigningWatermark mark = new SigningWatermark(last.height(), last.size(), last.root());
            return beside(mark, tip, replayed)
                    .map(why ->
                            "watermark: height " + mark.height() + ", size " + mark.size() + " does not fit " + why);
        } catch (MalformedStatementException | IllegalStateException | IllegalArgumentException e) {
            return Optional.of("watermark: damaged: " + e.getMessage());
        }
    }

    private Optional<String> beside(SigningWatermark mark, ChainTip tip, StateStore replayed) throws IOException {
        Optional<String> misfit = Optional.of("the blocks up to height " + tip.height());
        if (mark.height() > tip.height()) {
            return mark.height() == tip.height() + 1 && blocks.height() == mark.height() ? Optional.empty() : misfit;
        }
        long behind = mark.height() + (mark.equals(at(mark.height(), tip, replayed)) ? 1 : 0);
        if (behind > tip.height()) {
            return Optional.empty();
        }
        Optional<String> self = MemberFolderCreator.nameIn(folder);
        return self.isEmpty() ? misfit : signed(behind, tip.height(), self.get());
    }

    /** The watermark of a node that signed this block last. */
    private SigningWatermark at(long height, ChainTip tip, StateStore replayed) {
        if (height == 0) {
            return SigningWatermark.NONE;
        }
        long size = height == tip.height() ? tip.log().size() : blocks.firstIndex(height + 1);
        return new SigningWatermark(height, size, MerkleTiles.root(replayed.tiles(), size));
    }

    private Optional<String> signed(long from, long to, String name) throws IOException {
        for (long height = from; height <= to; height++) {
            if (CheckpointCertificate.parse(blocks.certificate(height)).stream()
                    .flatMap(c -> c.lines().stream())
                    .anyMatch(line -> line.name().equals(name))) {
                return Optional.of("the certificate of block " + height + ", which this node has signed");
            }
        }
        return Optional.empty();
    }

    private static SigningWatermark watermark(CanonicalJson object) {
        CanonicalJson content = object.without("check");
        if (!Hash.over(content.canonical()).hex().equals(object.text("check"))) {
            throw new IllegalStateException("its check does not fit");
        }
        return new SigningWatermark(content.whole("height"), content.whole("size"), Hash.hex(content.text("root")));
    }

    /** The block that has no certificate yet; it must be a valid successor. */
    @Override
    public Optional<byte[]> pending() throws IOException {
        return blocks.height() > blocks.certified()
                ? Optional.of(blocks.body(blocks.certified() + 1))
                : Optional.empty();
    }

    @Override
    public void close() throws IOException {
        state.ifPresent(StateAudit::close);
        blocks.close();
        unlock();
    }
}
