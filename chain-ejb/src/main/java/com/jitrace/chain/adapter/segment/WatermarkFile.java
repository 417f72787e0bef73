package com.jitrace.chain.adapter.segment;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The watermark on disk. It is written under a temporary name, synced and renamed, and the folder is synced; so there is always a complete file.
 */
final class WatermarkFile {
    private static final int BYTES_MAX = 1_000;
    /** Left out in the first epoch. */
    private static final String EPOCH = "epoch";

    private static final String OPENS = "opens";

    private final BlockStoreFileSystem disk;
    private final Path folder;
    private final Path file;
    private final Path next;

    WatermarkFile(BlockStoreFileSystem disk, Path folder) {
        this.disk = disk;
        this.folder = folder;
        this.file = folder.resolve("watermark");
        this.next = folder.resolve("watermark.next");
    }

    boolean exists() {
        return disk.exists(file);
    }

    /** NONE if there is no file; throws an IOException if it is damaged. */
    SigningWatermark read() throws IOException {
        if (!exists()) {
            return SigningWatermark.NONE;
        }
        try {
            CanonicalJson object = CanonicalJson.parse(content());
            CanonicalJson content = object.without("check");
            if (!Hash.over(content.canonical()).hex().equals(object.text("check"))) {
                throw new IOException("the watermark's check does not fit");
            }
            return new SigningWatermark(
                    content.whole("height"),
                    content.whole("size"),
                    Hash.hex(content.text("root")),
                    content.optionalWhole(EPOCH).orElse(0L),
                    content.optionalWhole(OPENS).orElse(0L));
        } catch (MalformedStatementException | IllegalStateException | IllegalArgumentException e) {
            throw new IOException("the watermark is damaged: " + e.getMessage(), e);
        }
    }

    private byte[] content() throws IOException {
        try (BlockStoreFileSystem.Open in = disk.open(file, BlockStoreFileSystem.Access.READ)) {
            if (in.size() > BYTES_MAX) {
                throw new IOException("the watermark is damaged: " + in.size() + " bytes");
            }
            ByteBuffer bytes = ByteBuffer.allocate((int) in.size());
            in.read(0, bytes);
            return bytes.array();
        }
    }

    static byte[] content(SigningWatermark watermark) {
        CanonicalJson content = CanonicalJson.EMPTY
                .with("height", watermark.height())
                .with("size", watermark.size())
                .with("root", watermark.root().hex())
                .withWhole(EPOCH, Optional.of(watermark.epoch()).filter(e -> e > 0))
                .withWhole(OPENS, Optional.of(watermark.opens()).filter(e -> e > 0));
        return content.with("check", Hash.over(content.canonical()).hex()).canonical();
    }

    void write(SigningWatermark watermark) throws IOException {
        byte[] bytes = content(watermark);
        try (BlockStoreFileSystem.Open out = disk.create(next)) {
            out.write(0, ByteBuffer.wrap(bytes));
            out.sync();
        }
        disk.rename(next, file);
        disk.syncFolder(folder);
    }
}
