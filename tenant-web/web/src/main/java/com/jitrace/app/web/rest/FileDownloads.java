package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.job.JobService;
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
