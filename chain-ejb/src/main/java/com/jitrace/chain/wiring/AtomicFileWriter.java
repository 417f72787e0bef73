package com.jitrace.chain.wiring;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes a small file atomically. */
final class AtomicFileWriter {
    private AtomicFileWriter() {}

    /** Writes and syncs {@code next}, renames it to {@code file} in the same folder, and syncs the folder. */
    static void write(Path next, byte[] content, Path file) throws IOException {
        try (FileChannel out = FileChannel.open(
                next, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer buffer = ByteBuffer.wrap(content);
            while (buffer.hasRemaining()) {
                out.write(buffer);
            }
            out.force(true);
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel folder = FileChannel.open(file.resolve("..").normalize(), StandardOpenOption.READ)) {
            folder.force(true);
        }
    }
}
