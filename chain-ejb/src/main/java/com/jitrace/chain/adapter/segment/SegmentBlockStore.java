package com.jitrace.chain.adapter.segment;

import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.node.BlockStore;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Blocks in segment files, certificates in files beside them, and the watermark, all in one folder; the newest are durable in the {@link BlockJournal}. */
public final class SegmentBlockStore implements BlockStore {
    private static final System.Logger LOG = System.getLogger(SegmentBlockStore.class.getName());

    private final Path folder;
    private final FrameLog segments;
    private final FrameLog certificates;
    private final WatermarkFile watermarkFile;
    private final ReplacementBlockFile replacementFile;
    private final BlockJournal journal;
    /** The certificate that is neither in the journal nor synced. */
    private Optional<BlockJournal.Note> fleeting = Optional.empty();

    private SigningWatermark watermark = SigningWatermark.NONE;
    private Optional<ReplacementBlockFile.Replacement> unfinished = Optional.empty();
    private Optional<String> haltReason = Optional.empty();
    private long expected;

    private SegmentBlockStore(BlockStoreFileSystem disk, Path folder, String chainId, FrameLog.Growth growth) {
        this.folder = folder;
        this.segments =
                FrameLog.read(disk, folder.resolve("segments"), new FrameLog.Kind("segment", true, growth), chainId);
        this.certificates = FrameLog.read(
                disk, folder.resolve("certificates"), new FrameLog.Kind("certificate", false, growth), chainId);
        this.watermarkFile = new WatermarkFile(disk, folder);
        this.replacementFile = new ReplacementBlockFile(disk, folder);
        this.journal = new BlockJournal(disk, folder, growth, chainId);
    }

    /**
     * Reads and verifies everything and changes nothing. An unfinished write at the end is only acceptable if nothing was signed about it: it must
     * be the block after the last signed one, or the certificate of the last signed one. Otherwise {@link #haltReason} says what is wrong.
     */
    public static SegmentBlockStore open(Path folder, String chainId) {
        return open(new LocalFileSystemDisk(), folder, chainId, FrameLog.Growth.STANDARD);
    }

    static SegmentBlockStore open(BlockStoreFileSystem disk, Path folder, String chainId, FrameLog.Growth growth) {
        SegmentBlockStore blocks = new SegmentBlockStore(disk, folder, chainId, growth);
        try {
            blocks.watermark = blocks.watermarkFile.read();
            blocks.redo();
            blocks.unfinished = blocks.replacementFile.read().filter(r -> r.height() == blocks.certificates.size() + 1);
            blocks.haltReason = blocks.fault();
        } catch (IOException e) {
            blocks.haltReason = Optional.of(String.valueOf(e.getMessage()));
        }
        return blocks;
    }

    /** Opens the folder of a stopped node for reading only. Here any byte that does not belong to a frame is a fault. */
    public static SegmentBlockStore look(Path folder, String chainId) {
        return look(new LocalFileSystemDisk(), folder, chainId);
    }

    static SegmentBlockStore look(BlockStoreFileSystem disk, Path folder, String chainId) {
        SegmentBlockStore blocks = new SegmentBlockStore(disk, folder, chainId, FrameLog.Growth.STANDARD);
        try {
            blocks.redo();
        } catch (IOException e) {
            blocks.haltReason = Optional.of(String.valueOf(e.getMessage()));
            return blocks;
        }
        blocks.haltReason = blocks.journal
                .torn()
                .or(blocks.segments::torn)
                .or(blocks.certificates::torn)
                .or(() -> blocks.certificates.size() > blocks.segments.size()
                        ? Optional.of("fewer blocks than certificates")
                        : Optional.empty());
        return blocks;
    }

    /** Reads the frames that are in the files of a node, which may run. Nothing is judged, and the journal does not count. */
    public static SegmentBlockStore written(Path folder, String chainId) {
        return new SegmentBlockStore(new LocalFileSystemDisk(), folder, chainId, FrameLog.Growth.STANDARD);
    }

    /** Whether {@link #watermark()} is the journal's, and newer than the file's. */
    public boolean journalled() {
        return journal.steps() > 0;
    }

    /**
     * How many bytes of each file hold the blocks up to this height and their certificates, by path below the folder. They never change, so they
     * can be copied while the node runs.
     */
    public Map<String, Long> extent(long height) throws IOException {
        Map<String, Long> bytes = new TreeMap<>();
        segments.extent(height).forEach((name, size) -> bytes.put("segments/" + name, size));
        certificates.extent(height).forEach((name, size) -> bytes.put("certificates/" + name, size));
        return bytes;
    }

    /** The content of the file {@code watermark}. */
    public static byte[] file(SigningWatermark watermark) {
        return WatermarkFile.content(watermark);
    }

    /** Adds what only the journal has, in memory. Throws if a file is damaged, or if the files do not belong together. */
    private void redo() throws IOException {
        Optional<String> damage = segments.corrupt().or(certificates::corrupt);
        damage = damage.isPresent() ? damage : journal.damage();
        if (damage.isPresent()) {
            throw new IOException(damage.get());
        }
        for (long number = 1; number <= journal.steps(); number++) {
            BlockJournal.Step step = journal.step(number);
            if (step.certificate().isPresent()) {
                BlockJournal.Note note = step.certificate().get();
                redo("certificate", certificates, note.height(), 0, note.text().getBytes(StandardCharsets.UTF_8));
            }
            redo("block", segments, step.height(), step.firstIndex(), step.body());
            if (number == journal.steps()) {
                if (!step.watermark().covers(watermark)) {
                    throw new IOException("the journal is older than the watermark");
                }
                watermark = step.watermark();
            }
        }
    }

    private static void redo(String what, FrameLog log, long height, long first, byte[] payload) throws IOException {
        if (!log.redo(height, first, payload)) {
            throw new IOException("the " + what + "s end at height " + log.size() + " and do not fit the journal's "
                    + what + " " + height + log.torn().map(t -> ": " + t).orElse(""));
        }
    }

    /** What shows that these are not the files that this node left, even if it was killed at any moment; empty if nothing does. */
    private Optional<String> fault() {
        long signed = watermark.height();
        long whole = segments.size();
        long dropped = unfinished.filter(r -> r.height() == whole + 1).isPresent() ? 1 : 0;
        if (certificates.size() > 0 && !watermarkFile.exists()) {
            return Optional.of("there are certificates, but no watermark");
        } else if (whole + dropped < signed) {
            return Optional.of(ends("the log", segments, signed));
        } else if (certificates.size() + 1 < signed) {
            return Optional.of(ends("the log of certificates", certificates, signed));
        } else if (segments.torn().isPresent() && certificates.size() != whole) {
            return segments.torn();
        } else if (certificates.torn().isPresent() && certificates.size() + 1 != whole) {
            return certificates.torn();
        }
        return Optional.empty();
    }

    private static String ends(String what, FrameLog log, long signed) {
        return what + " ends at height " + log.size() + ", but height " + signed + " was signed"
                + log.torn().map(t -> ": " + t).orElse("");
    }

    @Override
    public void makeDurable() throws IOException {
        if (haltReason.isPresent()) {
            throw new IOException("halted: " + haltReason.get());
        }
        journal.makeDurable();
        makeDurable("segment", segments);
        makeDurable("certificate", certificates);
        if (watermarkFile.exists() || journalled()) {
            watermarkFile.write(watermark);
        }
        journal.empty();
        if (unfinished.isPresent()) {
            ReplacementBlockFile.Replacement replacement = unfinished.get();
            LOG.log(Level.WARNING, "finishing the replacement of height {0}", replacement.height());
            put(replacement);
            certificates.append(0, replacement.note().getBytes(StandardCharsets.UTF_8));
            unfinished = Optional.empty();
        }
    }

    private void put(ReplacementBlockFile.Replacement replacement) throws IOException {
        if (segments.size() == replacement.height()) {
            segments.dropLast();
        }
        segments.append(replacement.firstIndex(), replacement.body());
    }

    private static void makeDurable(String what, FrameLog log) throws IOException {
        log.torn().ifPresent(torn -> LOG.log(Level.WARNING, "cut a {0} that was not finished: {1}", what, torn));
        if (log.redone() > 0) {
            LOG.log(Level.WARNING, "{0} frames of the {1}s are written again from the journal", log.redone(), what);
        }
        log.makeDurable();
    }

    @Override
    public Optional<String> haltReason() {
        return haltReason;
    }

    @Override
    public long height() {
        return segments.size();
    }

    @Override
    public long certified() {
        return certificates.size();
    }

    /** Sets what {@link #expected()} returns. */
    public SegmentBlockStore expecting(long height) {
        expected = height;
        return this;
    }

    @Override
    public long expected() {
        return expected;
    }

    @Override
    public SigningWatermark watermark() {
        return watermark;
    }

    @Override
    public void append(long firstIndex, byte[] body, SigningWatermark next) throws IOException {
        if (segments.size() == 0 && !watermarkFile.exists()) {
            // With the first block there is a watermark file, so a missing one later means that it was lost.
            watermarkFile.write(watermark);
        }
        if (journal.full()) {
            emptyJournal();
        }
        if (segments.full()) {
            // Only a block in the last file can be replaced, so the one before needs its certificate for good.
            sync();
            segments.prepare();
        }
        journal.append(new BlockJournal.Step(segments.size() + 1, firstIndex, body, next, fleeting));
        fleeting = Optional.empty();
        watermark = next;
        segments.write(firstIndex, body);
    }

    /** Makes everything durable in its own file. */
    private void emptyJournal() throws IOException {
        segments.sync();
        certificates.sync();
        fleeting = Optional.empty();
        if (journalled()) {
            watermarkFile.write(watermark);
            journal.empty();
        }
    }

    @Override
    public void replace(long firstIndex, byte[] body, String note) throws IOException {
        emptyJournal();
        ReplacementBlockFile.Replacement replacement =
                new ReplacementBlockFile.Replacement(segments.size(), firstIndex, body, note);
        replacementFile.write(replacement);
        put(replacement);
    }

    @Override
    public void drop() throws IOException {
        if (segments.size() != certificates.size() + 1 || watermark.height() >= segments.size()) {
            throw new IOException("height " + segments.size() + " is certified or signed: it stays");
        }
        emptyJournal();
        segments.dropLast();
    }

    @Override
    public void watermark(SigningWatermark next) throws IOException {
        if (!next.equals(watermark)) {
            emptyJournal();
            watermarkFile.write(next);
            watermark = next;
        }
    }

    @Override
    public void certify(String note) throws IOException {
        sync();
        certificates.write(0, note.getBytes(StandardCharsets.UTF_8));
        fleeting = Optional.of(new BlockJournal.Note(certificates.size(), note));
    }

    @Override
    public void sync() throws IOException {
        if (fleeting.isPresent()) {
            certificates.sync();
            fleeting = Optional.empty();
        }
    }

    @Override
    public Optional<ChainNetworkStatus.Disk> disk() throws IOException {
        FileStore store = Files.getFileStore(folder);
        return Optional.of(new ChainNetworkStatus.Disk(store.getUsableSpace(), store.getTotalSpace()));
    }

    @Override
    public byte[] body(long height) throws IOException {
        return segments.payload(height);
    }

    @Override
    public String certificate(long height) throws IOException {
        return new String(certificates.payload(height), StandardCharsets.UTF_8);
    }

    @Override
    public long firstIndex(long height) {
        return segments.first(height);
    }

    @Override
    public long heightOf(long index) {
        return segments.numberAt(index);
    }

    /** Leaves no journal. After a failure it stays, and the next start reads it. */
    @Override
    public void close() {
        try (segments;
                certificates;
                journal) {
            boolean sound =
                    haltReason.isEmpty() && segments.writable() && certificates.writable() && journal.writable();
            haltReason = haltReason.or(() -> Optional.of("closed"));
            if (sound) {
                emptyJournal();
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "closing the files", e);
        }
    }
}
