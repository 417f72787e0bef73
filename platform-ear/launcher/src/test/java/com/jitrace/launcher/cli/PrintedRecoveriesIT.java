package com.jitrace.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.ShellCommands;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.validators.ValidatorProcesses;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pastes the commands that bin/jitrace prints into a shell, in a data folder whose name has a blank, and sees the chain go on. */
@Tag("deep-installation")
class PrintedRecoveriesIT {
    private static final Duration WITHIN = Duration.ofMinutes(3);
    private static final Path SOURCES = Path.of(System.getProperty("jitrace.root", "../.."))
            .toAbsolutePath()
            .normalize();
    private static final Path CHAIN_JAR = SOURCES.resolve("chain-ejb/target/chain.jar");
    private static final String OTHER_NODES = "for every other node: ";

    @TempDir
    Path place;

    private final List<ChildProcess> nodes = new ArrayList<>();
    private final List<String> said = new CopyOnWriteArrayList<>();

    /** The archive's script, with the test's class path as its libraries. */
    @BeforeEach
    void install() throws IOException {
        Files.copy(
                SOURCES.resolve("platform-ear/dist/src/archive/bin/jitrace"),
                Files.createDirectory(place.resolve("bin")).resolve("jitrace"));
        Path libraries = Files.createDirectories(place.resolve("lib/launcher"));
        int number = 1_000;
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, 0)) {
            Files.createSymbolicLink(
                    libraries.resolve(number++ + "-" + Path.of(entry).getFileName() + ".jar"), Path.of(entry));
        }
        Files.createSymbolicLink(place.resolve("chain.jar"), CHAIN_JAR);
    }

    /** JUnit would warn of each link that leaves its folder. */
    @AfterEach
    void uninstall() throws IOException {
        stopNodes();
        DataFolder.delete(place.resolve("lib"));
        Files.delete(place.resolve("chain.jar"));
    }

    private void stopNodes() {
        nodes.forEach(ChildProcess::stop);
        nodes.clear();
    }

    @Test
    void aRestoredNodeJoinsTheQuorumThatGoesOnElsewhere() throws Exception {
        sh(chainJar("network", place, 4));
        Files.move(place.resolve("v1"), home());
        List<Path> others = List.of(place.resolve("v2"), place.resolve("v3"), place.resolve("v4"));

        String joined = paste(restored(), "If a quorum");
        tell(others, joined);

        others.forEach(this::start);
        awaitSigningAt(start(home()), "v2", "v3", "v4");
    }

    @Test
    void aRestoredValidatorGoesOnWithoutItsFollowerOnceTheOperatorsHaveSigned() throws Exception {
        awaitSigningAt(start(home()), "v1");
        stopNodes();
        tell(List.of(home()), sh(chainJar("join", place.resolve("follower"), home())));
        Path seed = Files.move(home().resolve("operators/op2.seed"), place.resolve("op2.seed"));

        String renewed = paste(restored(), "If the others only follow");
        sh("SEED_FILE=" + ShellCommands.words(seed) + " OPERATOR=op2\n" + commands(renewed, "it waits for 1 more"));
        paste(renewed, "When enough have signed");

        ChildProcess node = start(home());
        awaitSigningAt(node, "v1");
        assertThat(network(node)).contains("\"epoch\":1");
    }

    @Test
    void aCopyThatWasPutBackGoesOnWithNewKeysAlsoWithoutANewerChain() throws Exception {
        awaitSigningAt(start(home()), "v1");
        stopNodes();
        createAlmostEmptyDatabase();

        paste(
                sh("sh bin/jitrace mark-restored 2026-03-01T02:00:00Z --without-newer --keep-keys"),
                "Before the start, run");

        ChildProcess node = start(home());
        awaitSigningAt(node, "v1");
        assertThat(network(node)).contains("\"epoch\":1");
    }

    @Test
    void aWipedValidatorStopsOnceAndIsReplacedAsPrinted() throws Exception {
        Map<String, String> values = Map.of(
                "JITRACE_ROOT", SOURCES.toString(), "JITRACE_HOME", home().toString(), "JITRACE_VALIDATORS", "4");
        LauncherSettings settings = LauncherSettings.from(name -> values.getOrDefault(name, ""));
        try (DataFolder folder = DataFolder.open(home(), said::add)) {
            try (ValidatorProcesses beside = ValidatorProcesses.start(folder, settings.application(), 0, said::add)) {
                ChildProcess third = beside.processes().get(1);
                start(home());
                awaitSigningAt(third, "v1", "v2", "v3", "v4");
                DataFolder.delete(home().resolve("validators/3"));
                ProcessHandle.of(third.identity().pid()).orElseThrow().destroyForcibly();
                assertThat(DeadlinePoller.await(WITHIN, () -> count("needs a person") > 0 || count("starts again") > 1))
                        .isTrue();
                assertThat(count("validator-3 needs a person and is not started again: no chain in"))
                        .as("%s", said)
                        .isEqualTo(1);
                assertThat(count("starts again")).as("only after the kill").isEqualTo(1);

                String joined = paste(String.join("\n", said), "If its data are lost");
                tell(List.of(home(), home().resolve("validators/2"), home().resolve("validators/4")), joined);
                assertThat(joined).contains("key for the operators: v5.");
                assertThat(DeadlinePoller.await(
                                WITHIN, () -> beside.processes().get(1).alive()))
                        .as("the new node starts by itself")
                        .isTrue();
                awaitSigningAt(beside.processes().get(1), "v1", "v2", "v4");
            }
        }

        String forget = commands(String.join("\n", said), "has been removed")
                .replace("<its home>", "\"$home\"")
                .replace("<lost name>", "v3.$origin");
        sh("origin=" + origin() + "\nfor home in 'my data' 'my data'/validators/*; do\n" + forget + "\ndone");
        assertThat(home().resolve("chain/network.json"))
                .content()
                .contains("v5.")
                .doesNotContain("v3.");
    }

    private String origin() throws IOException {
        return Files.readString(home().resolve("chain/genesis.json"))
                .replaceFirst("(?s).*\"origin\":\"([^\"]+)\".*", "$1");
    }

    private long count(String words) {
        return said.stream().filter(line -> line.contains(words)).count();
    }

    private Path home() {
        return place.resolve("my data");
    }

    private void createAlmostEmptyDatabase() throws IOException, SQLException {
        try (DataFolder folder = DataFolder.open(home(), said::add);
                RunningDatabase database = EmbeddedDatabase.start(folder);
                Connection connection = DatabaseAdminAccess.to(database).connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE IF NOT EXISTS jitracecontrol");
            statement.execute("CREATE TABLE jitracecontrol.organisation (id CHAR(32) PRIMARY KEY, created_at BIGINT)");
        }
    }

    /** Backs up the data folder with an almost empty database, loses it, and returns what the restore prints. */
    private String restored() throws IOException, SQLException, InterruptedException {
        createAlmostEmptyDatabase();
        sh("sh bin/jitrace backup backup.tar.gz.gpg --without-keys");
        sh("sh bin/jitrace recovery-key show > key.asc");
        DataFolder.delete(home());
        return sh("sh bin/jitrace restore backup.tar.gz.gpg --recovery-key key.asc --without-newer --keep-keys");
    }

    private String paste(String printed, String heading) throws IOException, InterruptedException {
        return sh("cd /\n" + commands(printed, heading));
    }

    /** The indented lines below the one with these words. */
    private static String commands(String printed, String heading) {
        List<String> lines = printed.lines()
                .dropWhile(line -> !line.contains(heading))
                .skip(1)
                .takeWhile(line -> line.startsWith("  "))
                .toList();
        assertThat(lines).as("commands after \"%s\" in:%n%s", heading, printed).isNotEmpty();
        return String.join("\n", lines);
    }

    private void tell(List<Path> homes, String joined) throws IOException, InterruptedException {
        String command = joined.substring(joined.indexOf(OTHER_NODES) + OTHER_NODES.length());
        for (Path other : homes) {
            sh(command.replace("<its home>", ShellCommands.words(other)));
        }
    }

    private static String chainJar(Object... arguments) {
        return ShellCommands.jar(CHAIN_JAR, arguments);
    }

    private ChildProcess start(Path home) {
        ChildProcess node = ChildProcess.start(new ChildProcess.Order(
                "node",
                List.of("sh", "-c", "exec " + chainJar("node")),
                Map.of("JITRACE_HOME", home.toString(), "JAVA_TOOL_OPTIONS", "-Xmx128m -XX:TieredStopAtLevel=1"),
                place.resolve(home.getFileName() + ".log"),
                WITHIN));
        nodes.add(node);
        return node;
    }

    /** Waits until this node has seen a recent signature of each of these validators. */
    private void awaitSigningAt(ChildProcess node, String... validators) {
        for (String name : validators) {
            Pattern signing = Pattern.compile("\"name\":\"" + name + "\\.[^}]*\"signing\":\"signing\"");
            assertThat(DeadlinePoller.await(
                            WITHIN,
                            () -> !node.alive()
                                    || signing.matcher(network(node)).find()))
                    .isTrue();
            assertThat(network(node)).as(node::logTail).containsPattern(signing);
        }
    }

    /** Empty until the node has printed its address. */
    private static String network(ChildProcess node) {
        Matcher address = Pattern.compile("http://127\\.0\\.0\\.1:\\d+/chain/").matcher(node.logTail());
        if (!node.alive() || !address.find()) {
            return "";
        }
        try (InputStream answer =
                URI.create(address.group() + "network").toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String sh(String script) throws IOException, InterruptedException {
        Path output = Files.createTempFile(place, "command", ".out");
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script)
                .directory(place.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        shell.environment().clear();
        shell.environment()
                .putAll(Map.of(
                        "PATH",
                        "/usr/bin:/bin",
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "JITRACE_CONF",
                        "/dev/null",
                        "JITRACE_HOME",
                        home().toString()));
        Process process = shell.start();
        assertThat(process.waitFor(WITHIN.toSeconds(), TimeUnit.SECONDS))
                .as(script)
                .isTrue();
        String printed = Files.readString(output);
        assertThat(process.exitValue()).as("%s%n%s", script, printed).isZero();
        return printed;
    }
}
