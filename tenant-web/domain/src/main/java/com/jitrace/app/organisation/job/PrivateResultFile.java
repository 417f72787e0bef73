package com.jitrace.app.organisation.job;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;

/** The file of a job that only this process's user can ever read, and only its use case gives out. */
public final class PrivateResultFile {
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path file;
    private final MessageDigest sha256;

    public PrivateResultFile(JobRun run) {
        this.file = run.file();
        this.sha256 = DigestUtils.getSha256Digest();
    }

    /** Creates the file; one from an interrupted run is deleted. */
    public OutputStream open() throws IOException {
        Files.deleteIfExists(file);
        OutputStream out = Channels.newOutputStream(Files.newByteChannel(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
        return new BufferedOutputStream(new DigestOutputStream(out, sha256), BUFFER_BYTES);
    }

    /** Describes the file, after its stream was closed. */
    public JobResult.ResultFile written(String name, String mediaType, long rows) throws IOException {
        return new JobResult.ResultFile(
                name, mediaType, rows, Files.size(file), HexFormat.of().formatHex(sha256.digest()), true);
    }
}
