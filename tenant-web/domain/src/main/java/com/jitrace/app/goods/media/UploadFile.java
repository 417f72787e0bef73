package com.jitrace.app.goods.media;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * An upload in a temporary file that only this process's user can read. It is never completely in memory, and is deleted by {@link #close}.
 *
 * @param bytes written; when the upload was too long, less than a chunk above the limit
 * @param hash SHA-256, 64 hex digits
 */
record UploadFile(Path file, long bytes, String hash) implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;

    /** Reads to the end of the upload, or until more than {@code bytesMax} bytes have come. */
    static UploadFile of(InputStream upload, long bytesMax) {
        Path file = create();
        boolean whole = false;
        try (OutputStream out = Files.newOutputStream(file)) {
            MessageDigest sha256 = DigestUtils.getSha256Digest();
            byte[] chunk = new byte[CHUNK_BYTES];
            long bytes = 0;
            for (int count = upload.read(chunk); count >= 0 && bytes <= bytesMax; count = upload.read(chunk)) {
                out.write(chunk, 0, count);
                sha256.update(chunk, 0, count);
                bytes += count;
            }
            whole = true;
            return new UploadFile(file, bytes, HexFormat.of().formatHex(sha256.digest()));
        } catch (IOException e) {
            throw new UncheckedIOException("an upload did not come to its end", e);
        } finally {
            if (!whole) {
                delete(file);
            }
        }
    }

    private static Path create() {
        try {
            // only this process's user can read it; the launcher empties this folder at its start
            return Files.createTempFile("upload", ".part");
        } catch (IOException e) {
            throw new UncheckedIOException("there is no place for an upload", e);
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("an upload cannot be removed: " + file, e);
        }
    }

    @Override
    public void close() {
        delete(file);
    }
}
