package com.jitrace.launcher.backup;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** A new .tar.gz inside an {@link EncryptedFile}. */
final class BackupFile implements AutoCloseable {
    private static final int OWNER_ONLY = 0600;
    private static final int COPY_BYTES = 1 << 16;

    private final EncryptedFile file;
    private final FileStore disk;
    private final long reserveBytes;
    private final TarArchiveOutputStream out;

    private BackupFile(EncryptedFile file, FileStore disk, long reserveBytes) throws IOException {
        this.file = file;
        this.disk = disk;
        this.reserveBytes = reserveBytes;
        GzipParameters fast = new GzipParameters();
        fast.setCompressionLevel(Deflater.BEST_SPEED);
        fast.setBufferSize(COPY_BYTES);
        out = new TarArchiveOutputStream(new GzipCompressorOutputStream(file.content(), fast), "UTF-8");
        out.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    }

    /** @param reserveBytes of the disk that the backup must leave free */
    static BackupFile create(Path file, RecoveryPublicKey key, long reserveBytes) throws IOException {
        if (Files.exists(file)) {
            throw new StartFailedException(file + " exists already: choose another name");
        }
        FileStore disk = Files.getFileStore(file.resolveSibling(""));
        return new BackupFile(EncryptedFile.create(file, key), disk, reserveBytes);
    }

    void put(String name, byte[] content) throws IOException {
        begin(name, content.length);
        out.write(content);
        out.closeArchiveEntry();
    }

    /** Adds the first bytes of a file, which may grow meanwhile. */
    void put(String name, Path source, long bytes) throws IOException {
        try (InputStream in = Files.newInputStream(source)) {
            copy(name, in, bytes);
        }
    }

    /** Adds a file unless it was deleted meanwhile, as a job's result is once it has been fetched. An open file can be read to its end. */
    void putIfThere(String name, Path source) throws IOException {
        try (FileChannel in = FileChannel.open(source)) {
            copy(name, Channels.newInputStream(in), in.size());
        } catch (NoSuchFileException e) {
            // the installation does not have it either
        }
    }

    private void copy(String name, InputStream in, long bytes) throws IOException {
        begin(name, bytes);
        byte[] buffer = new byte[COPY_BYTES];
        for (long left = bytes; left > 0; ) {
            int read = in.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (read < 0) {
                throw new IOException(name + " became shorter while it was copied: run the backup again");
            }
            out.write(buffer, 0, read);
            left -= read;
        }
        out.closeArchiveEntry();
    }

    private void begin(String name, long bytes) throws IOException {
        if (reserveBytes > 0 && disk.getUsableSpace() - bytes < reserveBytes) {
            throw new StartFailedException("The backup would leave the data less than " + reserveBytes / 1_000_000
                    + " MB of their disk: make room, or put the backups on another disk (JITRACE_BACKUP_FOLDER)");
        }
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(bytes);
        entry.setMode(OWNER_ONLY);
        out.putArchiveEntry(entry);
    }

    /** Makes the file durable and gives it its name. */
    void finish() throws IOException {
        out.close();
        file.finish();
    }

    /** Without {@link #finish} nothing stays. */
    @Override
    public void close() throws IOException {
        file.close();
    }
}
