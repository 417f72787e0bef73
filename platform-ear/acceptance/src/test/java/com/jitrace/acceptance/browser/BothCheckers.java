package com.jitrace.acceptance.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Running;
import com.jitrace.acceptance.browser.OfflineVerifier.Checked;
import com.jitrace.chain.cli.Checker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** Runs the checkers for Java and Node.js many times, without a start of a process for each. A crash of either fails the test. */
final class BothCheckers implements AutoCloseable {
    /** Node.js keeps each module that it has imported. */
    private static final int RUNS_OF_A_PROCESS_MAX = 250;

    private final ProcessBuilder starter;
    private Process node;
    private int runs;

    BothCheckers(Path folder) throws IOException {
        starter = new ProcessBuilder(
                        OfflineVerifier.nodeProgram(),
                        Running.root()
                                .resolve("platform-ear/acceptance/src/test/resources/many-checks.mjs")
                                .toString(),
                        folder.resolve("jitrace-checker.mjs").toString())
                .redirectErrorStream(true);
        node = starter.start();
    }

    /** Java's result, then Node's. */
    List<Checked> check(List<String> arguments) throws IOException {
        if (++runs % RUNS_OF_A_PROCESS_MAX == 0) {
            close();
            node = starter.start();
        }
        node.outputWriter(UTF_8)
                .append(String.join("\t", arguments))
                .append('\n')
                .flush();
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int exit = Checker.run(arguments, new PrintStream(said, true, UTF_8));
        String line = node.inputReader(UTF_8).readLine();
        assertThat(line).as("Node.js on %s", arguments).matches("(?s)[0-3] .*");
        return List.of(new Checked(exit, said.toString(UTF_8)), new Checked(line.charAt(0) - '0', line.substring(2)));
    }

    @Override
    public void close() {
        node.destroy();
    }
}
