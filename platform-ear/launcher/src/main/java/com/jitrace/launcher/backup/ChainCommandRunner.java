package com.jitrace.launcher.backup;

import com.jitrace.launcher.process.ChildRefusal;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a command of {@code chain.jar} that ends by itself. */
record ChainCommandRunner(LauncherSettings settings) {
    private static final int HEAP_MEGABYTES_MAX = 256;
    private static final String TOKENS = "JITRACE_CHAIN_TOKENS";

    /** @param lines what it printed, or why it refused */
    record Answer(int code, List<String> lines) {
        /** The lines of a command that must not refuse. */
        List<String> done() {
            if (code != 0) {
                throw new StartFailedException("The chain: " + String.join("\n", lines));
            }
            return lines;
        }
    }

    void check() {
        if (Files.notExists(settings.application().chainJar())) {
            throw new StartFailedException(
                    "Backup and restore need " + settings.application().chainJar()
                            + ", which is not there: build it with ./mvnw -Prun verify, or name it with JITRACE_CHAIN_JAR");
        }
    }

    Answer run(String... arguments) throws IOException {
        check();
        Path jar = settings.application().chainJar();
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx" + HEAP_MEGABYTES_MAX + "m",
                "-XX:+UseSerialGC",
                "-Dfile.encoding=UTF-8",
                "-jar",
                jar.toString()));
        command.addAll(List.of(arguments));
        Path errors = Files.createTempFile("jitrace-chain", ".txt");
        try {
            ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
            builder.environment().clear();
            builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "LC_ALL", "C.UTF-8", "TZ", "UTC"));
            Optional.ofNullable(System.getenv(TOKENS))
                    .ifPresent(tokens -> builder.environment().put(TOKENS, tokens));
            Process process = builder.start();
            process.getOutputStream().close();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int code = process.waitFor();
            return new Answer(code, code == 0 ? said.lines().toList() : ChildRefusal.lines(Files.readString(errors)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            Files.delete(errors);
        }
    }
}
