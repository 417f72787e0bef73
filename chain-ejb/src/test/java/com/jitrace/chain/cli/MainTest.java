package com.jitrace.chain.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    /** The build names this class as text, so no compiler notices when it is renamed. */
    @Test
    void chainJarBeginsInThisClass() throws IOException {
        assertThat(Files.readString(Path.of("pom.xml")))
                .contains("<mainClass>" + Main.class.getName() + "</mainClass>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "begin",
                "verify",
                "verify --all x",
                "verify x --resume",
                "verify --public folder",
                "verify --public http://127.0.0.1 --resume x",
                "node 1 2",
                "network x 3",
                "beside 8",
                "peer too few",
                "secure x a",
                "secure x a b c",
                "auditors",
                "auditors x admit a",
                "auditors x admit a -1",
                "auditors x more",
                "approve x",
                "settle x",
                "extent x -1",
                "since x y z",
                "renew x y"
            })
    void wrongUsePrintsTheUsageAndExitsWith64(String line) {
        assertThat(run(line)).isEqualTo(64);
        assertThat(errors.toString(UTF_8)).contains("Usage: chain.jar");
        assertThat(out.size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"verify", "node", "peer", "auditors", "approve", "adopt"})
    void aCommandHasItsOwnHelp(String command) {
        assertThat(run(command + " --help")).isZero();
        assertThat(out.toString(UTF_8)).startsWith("Usage: chain.jar " + command + " ");
    }

    @Test
    void theCheckerExitsWith2ForWrongUse() {
        PrintStream printed = new PrintStream(out, true, UTF_8);
        String hash = "0".repeat(64);
        assertThat(Checker.run(List.of("--help"), printed)).isZero();
        assertThat(out.toString(UTF_8)).contains("--mirror", "Exit codes");
        assertThat(Checker.run(List.of("nowhere", "--chain", hash, "--code", "-A"), printed))
                .isEqualTo(3);
        assertThat(Checker.run(List.of("nowhere"), printed)).isEqualTo(2);
        assertThat(Checker.run(List.of("a", "b", "--chain", hash), printed)).isEqualTo(2);
        assertThat(Checker.run(List.of("a", "--chain", hash, "--all"), printed)).isEqualTo(2);
        assertThat(Checker.run(List.of("a", "--chain", hash, "--code", "A", "--code", "B"), printed))
                .isEqualTo(2);
    }

    private int run(String line) {
        return Main.run(
                line.isEmpty() ? List.of() : List.of(line.split(" ")),
                new PrintStream(out, true, UTF_8),
                new PrintStream(errors, true, UTF_8));
    }
}
