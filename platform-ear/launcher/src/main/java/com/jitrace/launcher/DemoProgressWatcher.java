package com.jitrace.launcher;

import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Follows the lines in which the application says which part of the demo it is making. */
record DemoProgressWatcher(Path file, Duration waitMax) {
    private static final String READY = "ready";
    private static final String INCOMPLETE = "incomplete";

    static DemoProgressWatcher in(Path home) {
        return new DemoProgressWatcher(home.resolve("tmp/demo-progress.txt"), Duration.ofMinutes(10));
    }

    /** Passes on each line, and returns whether the whole tour is there. It gives up when the server no longer runs. */
    boolean await(BooleanSupplier serverRuns, Consumer<String> say) {
        List<String> seen = new ArrayList<>();
        DeadlinePoller.await(waitMax, () -> {
            for (String line : lines().stream().skip(seen.size()).toList()) {
                seen.add(line);
                if (!line.equals(READY) && !line.equals(INCOMPLETE)) {
                    say.accept("making the demo's tour: " + line);
                }
            }
            return seen.contains(READY) || seen.contains(INCOMPLETE) || !serverRuns.getAsBoolean();
        });
        return seen.contains(READY);
    }

    /** Without a line that is still being written. */
    private List<String> lines() {
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw new StartFailedException(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
