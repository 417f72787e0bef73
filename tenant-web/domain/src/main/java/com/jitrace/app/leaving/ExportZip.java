package com.jitrace.app.leaving;

import com.jitrace.app.organisation.job.JobRun;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The ZIP of an export while it is written; it tells the job that it is alive. */
final class ExportZip implements AutoCloseable {
    private final JobRun run;
    private final ZipOutputStream zip;
    private final OutputStream buffer;
    private final long steps;
    private long done;
    private long files;

    ExportZip(JobRun run, OutputStream out, long steps) {
        this.run = run;
        this.zip = new ZipOutputStream(out);
        this.buffer = new BufferedOutputStream(zip);
        this.steps = steps;
        zip.setLevel(Deflater.BEST_SPEED);
    }

    /** Ends the present file and begins the next one; the stream must not be closed. */
    OutputStream file(String name) throws IOException {
        alive();
        buffer.flush();
        zip.putNextEntry(new ZipEntry(name));
        files++;
        return buffer;
    }

    /** Adds a line to the present file; also within a transaction. */
    void line(Object json) {
        try {
            buffer.write((json + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("an export cannot be written", e);
        }
    }

    /** Throws when the job must stop. Call it outside transactions. */
    void alive() {
        run.progress(done, steps);
    }

    void stepDone() {
        done++;
    }

    long files() {
        return files;
    }

    @Override
    public void close() throws IOException {
        buffer.close();
    }
}
