package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.impl.driver.Driver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the public verifier on a file of a folder, as a PDF explains it, with the Node.js that comes with Playwright's driver. */
record OfflineVerifier(Path folder) {
    private static final long CHECKED_WITHIN_SECONDS = 30;

    record Checked(int exit, String said) {}

    /** The folder must have the verifier as jitrace-verifier.mjs. */
    Checked verify(String file, String genesis) throws IOException {
        return node("jitrace-verifier.mjs", file, genesis);
    }

    static String nodeProgram() {
        return Driver.ensureDriverInstalled(Map.of(), false)
                .createProcessBuilder()
                .command()
                .get(0);
    }

    Checked node(String... arguments) throws IOException {
        return run(List.of(nodeProgram()), arguments);
    }

    Checked jar(String file, String... arguments) throws IOException {
        return run(
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        file),
                arguments);
    }

    private Checked run(List<String> program, String... arguments) throws IOException {
        Process process = new ProcessBuilder(
                        Stream.concat(program.stream(), Stream.of(arguments)).toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            assertThat(process.waitFor(CHECKED_WITHIN_SECONDS, TimeUnit.SECONDS))
                    .isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        return new Checked(process.exitValue(), said);
    }
}
