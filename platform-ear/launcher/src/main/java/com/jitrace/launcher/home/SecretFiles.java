package com.jitrace.launcher.home;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;

/** Secrets that are created at the first start, each in a file that only its owner can read. */
public final class SecretFiles {
    private static final int PASSWORD_BYTES = 24;
    private static final int KEY_BYTES = 32;

    private final Path folder;

    SecretFiles(Path folder) {
        this.folder = folder;
    }

    /** A password of 48 hex digits, the same at every start. */
    public String password(String name) {
        Path file = folder.resolve(name + ".password");
        try {
            if (!Files.exists(file)) {
                writePrivate(
                        file, HexFormat.of().formatHex(random(PASSWORD_BYTES)).getBytes(StandardCharsets.US_ASCII));
            }
            return Files.readString(file, StandardCharsets.US_ASCII).trim();
        } catch (IOException e) {
            throw new StartFailedException(
                    "The password file " + file + " cannot be read or made: " + e.getMessage(), e);
        }
    }

    /**
     * The file with the 32 bytes that encrypt all other keys of the installation. If it is lost, they are lost, too.
     *
     * @param organisations how many organisations have keys already; a new key would open none of them, so none is made
     */
    public Path keyEncryptionKey(int organisations) {
        Path file = folder.resolve("kek");
        try {
            if (!Files.exists(file)) {
                if (organisations > 0) {
                    throw new StartFailedException(
                            "The key-encryption key " + file + " is missing, and the database has organisations ("
                                    + organisations + ") whose keys only it opens. Put the file back from where"
                                    + " you keep it, or from a backup, or name it with JITRACE_KEK_FILE");
                }
                writePrivate(file, random(KEY_BYTES));
            }
            return file;
        } catch (IOException e) {
            throw new StartFailedException("The key file " + file + " cannot be made: " + e.getMessage(), e);
        }
    }

    private static byte[] random(int bytes) {
        byte[] chosen = new byte[bytes];
        new SecureRandom().nextBytes(chosen);
        return chosen;
    }

    /** Replaces a private file in one durable step: a crash leaves the old content or the new. */
    public static void replacePrivate(Path file, byte[] content) throws IOException {
        Path draft = Path.of(file + ".new");
        writePrivate(draft, content);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        syncFolderOf(file);
    }

    /** Makes a file's new name durable. */
    public static void syncFolderOf(Path file) throws IOException {
        try (FileChannel folder = FileChannel.open(file.resolveSibling("."))) {
            folder.force(true);
        }
    }

    /** Where the key before this one is kept until a start has re-encrypted everything. */
    public static Path previousOf(Path key) {
        return Path.of(key + ".previous");
    }

    /** Puts a new key into the file. The old one is durable under its other name first, and an interrupted call can be repeated. */
    public static void replaceKey(Path key) {
        Path previous = previousOf(key);
        try {
            if (Files.exists(previous) && Files.mismatch(key, previous) >= 0) {
                throw new StartFailedException(
                        "The last replacement is not finished while " + previous + " exists: start JiTrace first");
            }
            replacePrivate(previous, Files.readAllBytes(key));
            replacePrivate(key, random(KEY_BYTES));
        } catch (IOException e) {
            throw new StartFailedException(
                    "The key " + key + " cannot be replaced (" + e
                            + "): this user must read it and write to its folder",
                    e);
        }
    }

    /** Writes a file that only its owner can read from the moment of its creation. It is durable when the method returns. */
    public static void writePrivate(Path file, byte[] content) throws IOException {
        writePrivate(file, new ByteArrayInputStream(content));
    }

    /** The same for the rest of a stream. */
    public static void writePrivate(Path file, InputStream content) throws IOException {
        Files.deleteIfExists(file);
        try (FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            content.transferTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
    }
}
