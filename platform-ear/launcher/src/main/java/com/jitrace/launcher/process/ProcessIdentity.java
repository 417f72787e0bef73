package com.jitrace.launcher.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies a process by its id, the clock tick of its start, and the boot of the machine. A later process with the same id has another start
 * tick, so it is never mistaken for the recorded one.
 */
public record ProcessIdentity(String name, long pid, long startTick, String boot) {
    private static final int START_TICK_AFTER_NAME = 19;

    /** The running process with this id; empty if there is none. */
    public static Optional<ProcessIdentity> of(String name, long pid) {
        return Files.isDirectory(Path.of("/proc/self")) ? onLinux(name, pid) : byStartTime(name, pid);
    }

    /** For macOS. On Linux this time moves when the clock is set. */
    private static Optional<ProcessIdentity> byStartTime(String name, long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().startInstant())
                .map(start -> new ProcessIdentity(name, pid, start.toEpochMilli(), "-"));
    }

    private static Optional<ProcessIdentity> onLinux(String name, long pid) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            if (fields[0].equals("Z")) {
                return Optional.empty();
            }
            return Optional.of(new ProcessIdentity(name, pid, Long.parseLong(fields[START_TICK_AFTER_NAME]), bootId()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static String bootId() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).trim();
    }

    /** Reads what {@link #line} wrote; empty for any other text. */
    public static Optional<ProcessIdentity> parse(String line) {
        String[] words = line.split(" ");
        try {
            return words.length == 4
                    ? Optional.of(
                            new ProcessIdentity(words[0], Long.parseLong(words[1]), Long.parseLong(words[2]), words[3]))
                    : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    public String line() {
        return name + " " + pid + " " + startTick + " " + boot;
    }

    public boolean alive() {
        return of(name, pid).filter(this::equals).isPresent();
    }
}
