package com.jitrace.launcher.process;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A child process. It runs in a session of its own, so that Ctrl-C in the terminal reaches only the launcher, which then stops its children in
 * order. Its output goes to a log file; the log of the previous start is kept as {@code .1}.
 */
public final class ChildProcess {
    private static final Path SETSID = Path.of("/usr/bin/setsid");
    private static final int LOG_TAIL_BYTES_MAX = 2_000_000;

    private final ProcessIdentity identity;
    private final Process process;
    private final Path log;
    private final Duration stopTimeout;

    private ChildProcess(ProcessIdentity identity, Process process, Path log, Duration stopTimeout) {
        this.identity = identity;
        this.process = process;
        this.log = log;
        this.stopTimeout = stopTimeout;
    }

    /**
     * The description of a process to start.
     *
     * @param environment the complete environment; the child inherits nothing from the launcher
     * @param stopTimeout how long the process may take to stop before it is killed
     */
    public record Order(
            String name, List<String> command, Map<String, String> environment, Path log, Duration stopTimeout) {}

    public static ChildProcess start(Order order) {
        List<String> command = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            command.add(SETSID.toString());
        }
        command.addAll(order.command());
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().putAll(order.environment());
        builder.redirectErrorStream(true);
        // appending, so that the child goes on at the start of a log that was emptied
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(order.log().toFile()));
        try {
            if (Files.exists(order.log())) {
                Files.move(order.log(), Path.of(order.log() + ".1"), StandardCopyOption.REPLACE_EXISTING);
            }
            Process process = builder.start();
            process.getOutputStream().close();
            ProcessIdentity identity = ProcessIdentity.of(order.name(), process.pid())
                    .orElseThrow(() -> new StartFailedException(order.name() + " ended at once: see " + order.log()));
            return new ChildProcess(identity, process, order.log(), order.stopTimeout());
        } catch (IOException e) {
            throw new StartFailedException(order.name() + " could not be started: " + e.getMessage(), e);
        }
    }

    public ProcessIdentity identity() {
        return identity;
    }

    public Path logFile() {
        return log;
    }

    public boolean alive() {
        return process.isAlive();
    }

    /** Completes with a line for the log when the process has ended. */
    public CompletableFuture<String> death() {
        return process.onExit()
                .thenApply(ended -> identity.name() + " (process " + identity.pid() + ") ended with code "
                        + ended.exitValue() + ": see " + log);
    }

    /** Completes with the exit code when the process has ended. */
    public CompletableFuture<Integer> ended() {
        return process.onExit().thenApply(Process::exitValue);
    }

    /** Waits for a process that ends by itself. Returns its exit code, or empty if it took too long and was killed. */
    public OptionalInt end() {
        try {
            if (process.waitFor(stopTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return OptionalInt.of(process.exitValue());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
        return OptionalInt.empty();
    }

    /** Asks the process to stop, and kills it if it takes too long. Returns when it has ended. */
    public void stop() {
        process.destroy();
        try {
            if (!process.waitFor(stopTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** The end of the log, at most 2 MB. */
    public String logTail() {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            long from = Math.max(0, file.length() - LOG_TAIL_BYTES_MAX);
            byte[] bytes = new byte[(int) (file.length() - from)];
            file.seek(from);
            file.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
