package com.jitrace.app.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the tests of use cases on MySQL 8.4 and on the newest servers, each as an administrator with the least rights of the manual. {@code .ci/database-server}
 * provides them.
 */
class OtherServersIT {
    /** The exit code of the script when no server can be had on this machine. */
    private static final int NO_SERVER = 3;

    private static final String EVERY_TEST = "any() | none()";
    private static final Path ROOT =
            Path.of(System.getProperty("jitrace.root", "../..")).toAbsolutePath();

    /** The embedded database is a MariaDB. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // for many test classes together
    void theMigrationsAndOneClassOfEachFamilyWorkOnMySql() throws Exception {
        workOn("mysql-8.4", "mysql & always");
    }

    /** Give the tag {@code mysql} to a test that reaches much hand-written SQL, not to its variants. */
    @Test
    @Tag("deep-databases")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void theOtherHandWrittenSqlWorksOnMySql() throws Exception {
        workOn("mysql-8.4", "mysql & !always");
    }

    @Test
    @Tag("deep-databases")
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void theUseCasesWorkOnMySql() throws Exception {
        workOn("mysql", EVERY_TEST);
    }

    @Test
    @Tag("deep-databases")
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void theUseCasesWorkOnTheNewestMariaDb() throws Exception {
        workOn("mariadb", EVERY_TEST);
    }

    /** @param tags a tag expression of JUnit, which chooses the tests */
    private static void workOn(String kind, String tags) throws IOException, InterruptedException {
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
            run(kind, tags, line.split(" ")[1], password);
        } finally {
            server.getOutputStream().close();
            assertThat(server.waitFor(2, TimeUnit.MINUTES)).isTrue();
        }
    }

    /** The tests themselves stay small. The middle size leaves classes out, but none that a tag has chosen. */
    private static String size(String tags) {
        return TestSize.isFull() || !tags.equals(EVERY_TEST)
                ? "small"
                : System.getProperty("jitrace.test.size", "small");
    }

    private static void run(String kind, String tags, String port, String password)
            throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of("target/on-" + kind).toAbsolutePath());
        ProcessBuilder tests = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-Xmx1g",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:ReservedCodeCacheSize=128m",
                        "-Xms640m",
                        "-Xmn320m",
                        "-XX:+UseTransparentHugePages",
                        "-Djava.awt.headless=true",
                        "-Djitrace.root=" + ROOT,
                        "-Djitrace.test.fork=" + folder.getFileName(),
                        "-Djitrace.test.size=" + size(tags),
                        "-Dseed=" + TestSeed.or(0),
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        TestsInProcess.class.getName(),
                        tags))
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
            int code = running.waitFor();
            List<String> said = Files.readAllLines(folder.resolve("tests.log"));
            assertThat(code).as("%s", String.join("\n", said)).isZero();
            said.stream()
                    .filter(line -> line.startsWith(TestsInProcess.RESULT))
                    .forEach(line -> System.out.println(kind + " " + line));
        } finally {
            running.destroyForcibly();
        }
    }
}
