package com.jitrace.launcher.home;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary folder for a command that does not own the data folder. Closing deletes it. */
public record ScratchFolder(Path path) implements AutoCloseable {
    public static ScratchFolder create() {
        try {
            return new ScratchFolder(Files.createTempDirectory("jitrace"));
        } catch (IOException e) {
            throw new StartFailedException("No temporary file can be written: " + e.getMessage() + ".", e);
        }
    }

    @Override
    public void close() {
        try {
            DataFolder.delete(path);
        } catch (IOException e) {
            throw new StartFailedException(
                    "The temporary folder " + path + " cannot be deleted: " + e.getMessage() + ".", e);
        }
    }
}
