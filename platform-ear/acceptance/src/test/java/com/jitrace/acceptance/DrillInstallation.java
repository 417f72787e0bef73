package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.browser.Nginx;
import com.jitrace.chain.wiring.MemberFolderCreator;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.PortOwnerFinder;
import com.jitrace.launcher.process.ShellCommands;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Two web nodes behind the manual's nginx. The first has the demo, the database and four validators; the second only follows the chain. */
final class DrillInstallation implements AutoCloseable {
    private static final Pattern KEY = Pattern.compile("key for the operators: (\\S+)");
    private static final String OTHER_NODES = "for every other node: ";

    /** A node that {@code chain.jar join} has made. */
    record Joined(String name, String key) {}

    final Path firstHome = Running.newHome("drill");
    final Path secondHome = Running.newHome("second");
    private final int port = PortOwnerFinder.choose(WebNodes.HOST, 0);
    private final int firstPort = PortOwnerFinder.choose(WebNodes.HOST, 0);
    private final int secondPort = PortOwnerFinder.choose(WebNodes.HOST, 0);
    private final List<Path> homes = new ArrayList<>(List.of(firstHome, homeOf(2), homeOf(3), homeOf(4)));
    private final List<Process> standalone = new ArrayList<>();
    private final LauncherProcess first;
    private Optional<LauncherProcess> second = Optional.empty();
    private Optional<Nginx> proxy = Optional.empty();

    DrillInstallation() throws IOException {
        first = LauncherProcess.start(
                firstHome,
                settings(
                        firstPort,
                        Map.of("JITRACE_DEMO", "true", "JITRACE_DEMO_PARTS", "false", "JITRACE_VALIDATORS", "4")));
    }

    private Map<String, String> settings(int nodePort, Map<String, String> own) {
        Map<String, String> all = new HashMap<>(own);
        all.putAll(Map.of(
                "JITRACE_PORT",
                String.valueOf(nodePort),
                "JITRACE_BASE_URL",
                url(),
                "JITRACE_PROXIES",
                WebNodes.HOST,
                "JITRACE_CHAIN_CLOSED",
                "false",
                "JITRACE_JVM_OPTIONS",
                Running.SHORT_LIVED + " -Djitrace.demo.packs=false"));
        return all;
    }

    /** Returns the demo's file when both web nodes answer behind the proxy. */
    JsonObject start() throws IOException {
        first.ready();
        DeadlinePoller.await(
                Duration.ofMinutes(10),
                () -> Web.get(firstUrl() + "/demo").body().contains("RECALLED"));
        WebNodes.join(secondHome, homes);
        homes.add(secondHome);
        shell(ShellCommands.words("cp", "-a", firstHome.resolve("operators"), secondHome));
        startSecond();
        String settings = WebNodes.proxySettings(port, firstPort, secondPort);
        // on a busy machine a scan may take longer than the manual allows
        proxy = Optional.of(Nginx.start(
                Running.newHome("proxy"), port, TestSize.isFull() ? settings : settings.replace("1400ms", "20s")));
        return Client.demo(firstUrl());
    }

    void startSecond() throws IOException {
        second = Optional.of(LauncherProcess.start(secondHome, settings(secondPort, WebNodes.sharing(firstHome))));
        second().ready();
    }

    LauncherProcess second() {
        return second.orElseThrow();
    }

    String url() {
        return "http://" + WebNodes.HOST + ":" + port;
    }

    String firstUrl() {
        return "http://" + WebNodes.HOST + ":" + firstPort;
    }

    Path homeOf(int validator) {
        return firstHome.resolve("validators/" + validator);
    }

    static String nameOf(Path home) throws IOException {
        return MemberFolderCreator.nameIn(home.resolve("chain")).orElseThrow();
    }

    /** As the first web node sees it. */
    JsonObject network() {
        return Client.read(Web.get(firstUrl() + "/chain/network").body()).asJsonObject();
    }

    /** The number of the validator that proposed the last block; 1 is the first web node's. */
    int leader() {
        String blocks = Web.get(firstUrl() + "/chain/blocks?from=" + network().get("height"))
                .body();
        String name = Client.read(blocks)
                .asJsonObject()
                .getJsonArray("blocks")
                .getJsonObject(0)
                .getJsonObject("block")
                .getString("proposer");
        return Integer.parseInt(name.substring(1, name.indexOf('.')));
    }

    ProcessHandle process(String name) throws IOException {
        return ProcessHandle.of(Objects.requireNonNull(
                        LauncherProcess.processes(firstHome).get(name)))
                .orElseThrow();
    }

    void kill(int validator) throws IOException {
        ProcessHandle process = process("validator-" + validator);
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Makes and starts a standalone node with the commands of the manual. */
    Joined join() throws IOException {
        Path home = Running.newHome("joined");
        Path jar = Running.root().resolve("chain-ejb/target/chain.jar");
        Joined joined = tellOthers(home, shell(ShellCommands.jar(jar, "join", home, firstHome)));
        ProcessBuilder node = new ProcessBuilder("sh", "-c", "exec " + ShellCommands.jar(jar, "node"))
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("node.log").toFile());
        node.environment()
                .putAll(Map.of("JITRACE_HOME", home.toString(), "JAVA_TOOL_OPTIONS", "-Xmx128m -XX:+UseSerialGC"));
        standalone.add(node.start());
        return joined;
    }

    /** Kills the validator and deletes its folder. */
    void wipe(int validator) throws IOException {
        ProcessHandle process = process("validator-" + validator);
        LauncherProcess.signal("STOP", process.pid());
        DataFolder.delete(homeOf(validator));
        homes.remove(homeOf(validator));
        process.destroyForcibly();
    }

    /** Runs the commands that the launcher has printed for a wiped validator. */
    Joined replaceAsPrinted(int validator) throws IOException {
        String commands = first.said()
                .lines()
                .dropWhile(line -> !line.contains("If its data are lost"))
                .skip(1)
                .takeWhile(line -> line.startsWith("  "))
                .collect(Collectors.joining("\n"));
        assertThat(first.said()).containsOnlyOnce("validator-" + validator + " needs a person");
        return tellOthers(homeOf(validator), shell(commands));
    }

    private Joined tellOthers(Path home, String printed) throws IOException {
        Matcher key = KEY.matcher(printed);
        assertThat(key.find()).as(printed).isTrue();
        String command = printed.substring(printed.indexOf(OTHER_NODES) + OTHER_NODES.length());
        for (Path other : homes) {
            shell(command.replace("<its home>", ShellCommands.words(other)));
        }
        homes.add(home);
        return new Joined(nameOf(home), key.group(1));
    }

    private static String shell(String script) throws IOException {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("%s%n%s", script, said)
                .isZero();
        return said;
    }

    Connection connect() throws IOException, SQLException {
        Map<String, String> database = WebNodes.sharing(firstHome);
        return DriverManager.getConnection(
                database.get("JITRACE_DB_URL"),
                database.get("JITRACE_DB_ADMIN_USER"),
                database.get("JITRACE_DB_ADMIN_PASSWORD"));
    }

    @Override
    public void close() {
        standalone.forEach(node -> node.destroyForcibly().onExit().join());
        proxy.ifPresent(Nginx::close);
        try (first) {
            second.ifPresent(LauncherProcess::close);
        }
    }
}
