package com.jitrace.launcher.backup;

import com.jitrace.launcher.home.SecretFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPLiteralDataGenerator;

/** A new OpenPGP message that only the recovery key opens. It gets its name when it is complete and durable. */
final class EncryptedFile implements AutoCloseable {
    static final String UNFINISHED = ".part";
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path file;
    private final Path unfinished;
    private final FileChannel channel;
    private final OutputStream written;
    private final OutputStream encrypted;
    private final OutputStream content;

    private EncryptedFile(Path file, Path unfinished, FileChannel channel, RecoveryPublicKey key) throws IOException {
        this.file = file;
        this.unfinished = unfinished;
        this.channel = channel;
        written = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
        encrypted = key.encrypt(written);
        content = new PGPLiteralDataGenerator()
                .open(encrypted, PGPLiteralData.BINARY, "", PGPLiteralData.NOW, new byte[BUFFER_BYTES]);
    }

    static EncryptedFile create(Path file, RecoveryPublicKey key) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        Files.deleteIfExists(unfinished);
        FileChannel channel = FileChannel.open(
                unfinished,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return new EncryptedFile(file, unfinished, channel, key);
    }

    OutputStream content() {
        return content;
    }

    /** Makes the file durable and gives it its name, in place of an earlier file. */
    void finish() throws IOException {
        content.close();
        encrypted.close();
        written.flush();
        channel.force(true);
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        SecretFiles.syncFolderOf(file);
    }

    /** Without {@link #finish} nothing stays. */
    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(unfinished);
    }
}
