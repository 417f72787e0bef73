package com.jitrace.launcher.home;

import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.ProcessIdentity;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The launcher that uses a data folder now, seen from another process.
 *
 * @param address where its server answers or will answer; empty while it has chosen no port yet
 */
public record RunningLauncher(ProcessIdentity process, Optional<String> address) {
    /** Empty if no launcher uses this folder. */
    public static Optional<RunningLauncher> of(Path root) {
        for (Path folder : List.of(root, root.resolve("run"))) {
            if (Files.isDirectory(folder) && !Files.isReadable(folder)) {
                throw new StartFailedException("This user cannot read " + folder + ": run this as the folder's owner");
            }
        }
        try {
            Path address = root.resolve(DataFolder.ADDRESS);
            Optional<String> url = Files.exists(address)
                    ? Optional.of(Files.readString(address).strip())
                    : Optional.empty();
            return DataFolder.processes(root).stream()
                    .filter(process -> process.name().equals("launcher") && process.alive())
                    .findFirst()
                    .map(process -> new RunningLauncher(process, url));
        } catch (IOException e) {
            throw new StartFailedException("The data folder " + root + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Asks it to stop everything in order. Returns false if it has not ended after this time. */
    public boolean stop(Duration within) {
        ProcessHandle.of(process.pid()).filter(handle -> process.alive()).ifPresent(ProcessHandle::destroy);
        return DeadlinePoller.await(within, () -> !process.alive());
    }
}
