package com.jitrace.demo;

import com.jitrace.app.start.DemoSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Tells the launcher what the demo is doing, in a file of lines. The last one is {@value #READY} or {@value #INCOMPLETE}. */
final class DemoProgress {
    static final String READY = "ready";
    static final String INCOMPLETE = "incomplete";

    private static final Logger LOG = Logger.getLogger(DemoProgress.class.getName());

    private final Path file;

    /** Replaces what an earlier start has written. */
    DemoProgress(DemoSettings settings) {
        this.file = settings.file().resolveSibling("tmp").resolve("demo-progress.txt");
        write("", StandardOpenOption.TRUNCATE_EXISTING);
    }

    synchronized void say(String line) {
        write(line + "\n", StandardOpenOption.APPEND);
    }

    private void write(String text, StandardOpenOption how) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text, StandardOpenOption.CREATE, how);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the demo's progress cannot be written to " + file, e);
        }
    }
}
