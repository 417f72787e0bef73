package com.jitrace.acceptance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.PreInterruptCallback;
import org.junit.jupiter.api.extension.PreInterruptContext;

/** Prints the end of the servers' logs when a test's time-out strikes; JUnit prints the threads. JUnit finds this class as a service. */
public final class ServerLogsOnTimeout implements PreInterruptCallback {
    private static final int LINES = 100;
    /** The product of the test, and the shared one that may run beside it. */
    private static final int NEWEST_LOGS = 2;

    @Override
    public void beforeThreadInterrupt(PreInterruptContext interrupt, ExtensionContext test) throws IOException {
        for (Path log : newestLogs()) {
            List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            System.out.println("time-out of " + test.getDisplayName() + "; the end of " + log + ":");
            lines.subList(Math.max(0, lines.size() - LINES), lines.size()).forEach(System.out::println);
        }
    }

    private static List<Path> newestLogs() {
        return Running.homes().stream()
                .map(home -> home.resolve("log/micro.log"))
                .filter(Files::exists)
                .sorted(Comparator.comparingLong((Path log) -> log.toFile().lastModified())
                        .reversed())
                .limit(NEWEST_LOGS)
                .toList();
    }
}
