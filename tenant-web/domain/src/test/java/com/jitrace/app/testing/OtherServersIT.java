package com.jitrace.app.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the tests of use cases on the newest servers of others, each as an administrator with the least rights of the manual. {@code .ci/database-server}
 * provides them.
 */
class OtherServersIT {
    /** The exit code of the script when no server can be had on this machine. */
    private static final int NO_SERVER = 3;

    private static final int MINUTES_MAX = 12;
    private static final Path ROOT =
            Path.of(System.getProperty("jitrace.root", "../..")).toAbsolutePath();

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theUseCasesWorkOnMySql() throws Exception {
        workOn("mysql");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theUseCasesWorkOnTheNewestMariaDb() throws Exception {
        workOn("mariadb");
    }

    private static void workOn(String kind) throws IOException, InterruptedException {
        String password = UUID.randomUUID().toString();
        ProcessBuilder script = new ProcessBuilder(
                        ROOT.resolve(".ci/database-server").toString(), kind)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        script.environment().put("DATABASE_PASSWORD", password);
        Process server = script.start();
        try (BufferedReader said = server.inputReader(StandardCharsets.UTF_8)) {
            String line = said.readLine();
            if (line == null && server.waitFor() == NO_SERVER && System.getenv("DATABASES_REQUIRED") == null) {
                abort("no " + kind + " server can be had on this machine");
            }
            assertThat(line).as("what the script says").startsWith("ready ");
            run(kind, line.split(" ")[1], password);
        } finally {
            server.getOutputStream().close();
            assertThat(server.waitFor(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static void run(String kind, String port, String password) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of("target/on-" + kind).toAbsolutePath());
        ProcessBuilder tests = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Xmx1g",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Djava.awt.headless=true",
                        "-Djitrace.root=" + ROOT,
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        TestsInProcess.class.getName()))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("tests.log").toFile());
        tests.environment()
                .putAll(Map.of(
                        "JITRACE_TEST_DB_URL",
                        "jdbc:mysql://127.0.0.1:" + port + "/",
                        "JITRACE_TEST_DB_USER",
                        "jitrace_app",
                        "JITRACE_TEST_DB_PASSWORD",
                        password,
                        "JITRACE_TEST_DB_ADMIN_USER",
                        "jitrace_admin",
                        "JITRACE_TEST_DB_ADMIN_PASSWORD",
                        password));
        Process running = tests.start();
        try {
            assertThat(running.waitFor(MINUTES_MAX, TimeUnit.MINUTES)).isTrue();
            List<String> said = Files.readAllLines(folder.resolve("tests.log"));
            assertThat(running.exitValue()).as("%s", String.join("\n", said)).isZero();
            said.stream()
                    .filter(line -> line.contains("tests passed"))
                    .forEach(line -> System.out.println(kind + " " + line));
        } finally {
            running.destroyForcibly();
        }
    }
}
