package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.PortOwnerFinder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The unpacked archive with four validators and scheduled backups. Its data folder has a disk of its own, which takes root. */
final class ArchiveInstallation implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration READY_WITHIN = Duration.ofMinutes(6);

    private final Path place = Running.newHome("archive");
    private final Path disk = Files.createDirectory(place.resolve("disk"));
    private final Path home = disk.resolve("data");
    private final Path backups = Files.createDirectory(place.resolve("backups"));
    private final int port = PortOwnerFinder.choose(HOST, 0);
    private final String monitoring = HOST + ":" + PortOwnerFinder.choose(HOST, 0);
    private final Set<Long> frozen = new HashSet<>();
    private Path program = unpack("old");
    private Optional<Process> launcher = Optional.empty();

    record Outcome(int code, String said) {}

    ArchiveInstallation() throws IOException {
        Outcome mounted = run(new ProcessBuilder("mount", "-t", "tmpfs", "-o", "size=4g", "tmpfs", disk.toString()));
        assumeTrue(mounted.code() == 0, "this user cannot mount a small disk: " + mounted.said());
    }

    private Path unpack(String name) throws IOException {
        Path folder = Files.createDirectory(place.resolve(name));
        try (Stream<Path> made = Files.list(Running.root().resolve("platform-ear/dist/target"))) {
            Path archive = made.filter(file -> file.toString().endsWith(".tar.gz"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("there is no archive: ./mvnw -Pdist verify makes it"));
            succeed(new ProcessBuilder(
                    "tar", "-xzf", archive.toString(), "--strip-components=1", "-C", folder.toString()));
        }
        return folder;
    }

    void start() throws IOException {
        Path output = Files.createTempFile(place, "start", ".out");
        ServerStarts.count();
        Process process = command("start")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        launcher = Optional.of(process);
        DeadlinePoller.await(
                READY_WITHIN, () -> !process.isAlive() || text(output).contains("ready after"));
        assertThat(text(output)).contains("ready after");
        text(output).lines().filter(line -> line.contains("ready after")).forEach(System.out::println);
    }

    /** By the manual's steps, to a copy of the archive that has one more migration. */
    void upgrade() throws IOException {
        Path next = unpack("new");
        Files.writeString(
                Files.createDirectories(next.resolve("app/WEB-INF/classes/db/control"))
                        .resolve("V9000__next_release.sql"),
                "ALTER TABLE organisation ADD COLUMN of_next_release INT NOT NULL DEFAULT 0;");
        succeed(command("upgrade", next.toString(), backups.toString()));
        succeed(command("stop"));
        program = next;
        start();
        assertThat(Files.readString(home.resolve("db/jitracecontrol/organisation.frm"), StandardCharsets.ISO_8859_1))
                .as("the table's definition")
                .contains("of_next_release");
    }

    /** Kills the server, as the kernel does when memory runs out. */
    void crash() throws IOException {
        LauncherProcess.signal("KILL", pid("micro"));
        launcher.orElseThrow().onExit().join();
    }

    void freeze(String process) throws IOException {
        frozen.add(pid(process));
        LauncherProcess.signal("STOP", pid(process));
    }

    void thaw() {
        frozen.forEach(pid -> LauncherProcess.signal("CONT", pid));
        frozen.clear();
    }

    private long pid(String process) throws IOException {
        return Objects.requireNonNull(LauncherProcess.processes(home).get(process), process);
    }

    void fillDisk() throws IOException {
        assertThat(run(new ProcessBuilder("dd", "if=/dev/zero", "of=" + disk.resolve("filler"), "bs=1M"))
                        .said())
                .contains("No space left");
    }

    Outcome jitrace(String... arguments) throws IOException {
        return run(command(arguments));
    }

    private ProcessBuilder command(String... arguments) {
        ProcessBuilder builder =
                new ProcessBuilder(program.resolve("bin/jitrace").toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        "/usr/bin:/bin",
                        "JAVA_HOME",
                        System.getProperty("java.home"),
                        "JITRACE_HOME",
                        home.toString(),
                        "JITRACE_PORT",
                        String.valueOf(port),
                        "JITRACE_MONITORING",
                        monitoring,
                        "JITRACE_CHAIN_ORIGIN",
                        "trace.example.com/chain",
                        "JITRACE_VALIDATORS",
                        "4",
                        "JITRACE_BACKUP_FOLDER",
                        backups.toString(),
                        "JITRACE_JVM_OPTIONS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:ReservedCodeCacheSize=128m"));
        return builder;
    }

    private static void succeed(ProcessBuilder command) throws IOException {
        Outcome outcome = run(command);
        assertThat(outcome.code())
                .as("%s: %s", command.command(), outcome.said())
                .isZero();
    }

    private static Outcome run(ProcessBuilder command) throws IOException {
        command.environment().put("LC_ALL", "C.UTF-8");
        Process process = command.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.onExit().join().exitValue(), said);
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String url() {
        return "http://" + HOST + ":" + port;
    }

    String monitoring() {
        return monitoring;
    }

    Path program() {
        return program;
    }

    Path backups() {
        return backups;
    }

    @Override
    public void close() throws IOException {
        thaw();
        launcher.ifPresent(process -> {
            process.destroy();
            process.onExit().join();
        });
        succeed(new ProcessBuilder("umount", "--lazy", disk.toString()));
        Running.remove(place);
    }
}
