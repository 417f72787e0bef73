package com.jitrace.chain.adapter.segment;

import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Makes a block, the certificate before it and the watermark durable with one sync. Their own files follow without one; when those were synced, the
 * journal is emptied. Format: docs/spec/formats.md, "Files of a node".
 */
final class BlockJournal implements AutoCloseable {
    /** The journal is full after this many steps of a file's growth, so that a start has little to write again. */
    private static final int GROWTH_STEPS_MAX = 4;

    private static final int FIXED_BYTES = 6 * Long.BYTES + Hash.BYTES + Integer.BYTES;

    record Note(long height, String text) {}

    /** @param certificate the newest one, unless it is durable already */
    record Step(long height, long firstIndex, byte[] body, SigningWatermark watermark, Optional<Note> certificate) {}

    private final BlockStoreFileSystem disk;
    private final Path folder;
    private final FrameLog.Kind kind;
    private final String chainId;
    private FrameLog log;

    /** Reads the journal and changes nothing. */
    BlockJournal(BlockStoreFileSystem disk, Path chainFolder, FrameLog.Growth growth, String chainId) {
        this.disk = disk;
        this.folder = chainFolder.resolve("journal");
        this.kind = new FrameLog.Kind("journal", true, growth);
        this.chainId = chainId;
        this.log = FrameLog.read(disk, folder, kind, chainId);
    }

    /** Damage that no crash leaves; empty if there is none. */
    Optional<String> damage() throws IOException {
        return log.corrupt().isEmpty() && log.goesOnBehindTear() ? log.torn() : log.corrupt();
    }

    /** What is wrong with the last step. After a crash it was not durable, so nothing was signed about it. */
    Optional<String> torn() {
        return log.torn();
    }

    long steps() {
        return log.size();
    }

    /** @param number from 1 */
    Step step(long number) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(log.payload(number));
        long height = in.getLong();
        SigningWatermark watermark = new SigningWatermark(
                in.getLong(), in.getLong(), Hash.of(bytes(in, Hash.BYTES)), in.getLong(), in.getLong());
        Note note = new Note(in.getLong(), new String(bytes(in, in.getInt()), StandardCharsets.UTF_8));
        return new Step(
                height,
                log.first(number),
                bytes(in, in.remaining()),
                watermark,
                Optional.of(note).filter(n -> n.height() > 0));
    }

    private static byte[] bytes(ByteBuffer in, int count) {
        byte[] bytes = new byte[count];
        in.get(bytes);
        return bytes;
    }

    /** The step is durable when this returns. */
    void append(Step step) throws IOException {
        Note note = step.certificate().orElse(new Note(0, ""));
        byte[] text = note.text().getBytes(StandardCharsets.UTF_8);
        SigningWatermark mark = step.watermark();
        log.append(
                step.firstIndex(),
                ByteBuffer.allocate(FIXED_BYTES + text.length + step.body().length)
                        .putLong(step.height())
                        .putLong(mark.height())
                        .putLong(mark.size())
                        .put(mark.root().bytes())
                        .putLong(mark.epoch())
                        .putLong(mark.opens())
                        .putLong(note.height())
                        .putInt(text.length)
                        .put(text)
                        .put(step.body())
                        .array());
    }

    boolean full() {
        return log.end() >= (long) GROWTH_STEPS_MAX * kind.growth().stepBytes();
    }

    boolean writable() {
        return log.writable();
    }

    /** Makes the steps durable that were read. */
    void makeDurable() throws IOException {
        log.makeDurable();
    }

    /** All steps must be durable in their own files. */
    void empty() throws IOException {
        log.delete();
        log = FrameLog.read(disk, folder, kind, chainId);
        log.makeDurable();
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
