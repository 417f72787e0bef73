package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.supply.part.PartFileService;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.nio.file.Files;

/** Streams a file without loading it into memory. */
public final class FileDownloads {
    private FileDownloads() {}

    /** A file that was made in memory. */
    public static Response of(String name, String type, byte[] content) {
        return Response.ok(content, type)
                .header("Content-Disposition", "attachment; filename=\"" + name + "\"")
                .header("Cache-Control", "no-store")
                .build();
    }

    /** A stored document or picture. */
    public static Response of(PartFileService.Shown shown) {
        long bytes = shown.file().bytes();
        StreamingOutput content = out -> shown.content().write(0, bytes - 1, out);
        return Response.ok(content, shown.file().kind().mediaType())
                .header("Content-Length", bytes)
                .header("Content-Disposition", "attachment; filename=\"" + shown.fileName() + "\"")
                .header("Cache-Control", "no-store")
                .build();
    }

    public static Response stream(JobService.Readable readable) {
        StreamingOutput content = out -> Files.copy(readable.file(), out);
        return Response.ok(content, readable.result().type())
                .header(
                        "Content-Disposition",
                        "attachment; filename=\"" + readable.result().name() + "\"")
                .header("Cache-Control", "no-store")
                .header("Digest", "sha-256=" + readable.result().sha256())
                .build();
    }
}
