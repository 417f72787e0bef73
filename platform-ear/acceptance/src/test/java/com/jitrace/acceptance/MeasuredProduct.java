package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Processor;
import com.jitrace.launcher.backup.BackupCommands;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The demo with the full compiler, like a server that runs for long. */
final class MeasuredProduct implements OperatedSite, AutoCloseable {
    /** The built checkout of a release that is measured beside this version. */
    static final Optional<Path> RELEASE =
            Optional.ofNullable(System.getProperty("jitrace.load.release")).map(Path::of);

    /** Of one core; an idle product and the end of the compiler's work stay below it. */
    private static final double QUIET_SHARE = 0.1;

    private static final int QUIET_TRIES_MAX = 60;

    private final Path home;
    private final Path root;
    private final LauncherProcess launcher;
    private final Duration startedIn;
    private final Map<String, Long> processes;

    MeasuredProduct(Path home) throws IOException {
        this(home, Running.root());
    }

    MeasuredProduct(Path home, Path root) throws IOException {
        this.root = root;
        long begun = System.nanoTime();
        this.home = home;
        this.launcher = LauncherProcess.start(
                        home,
                        Map.of(
                                "JITRACE_DEMO",
                                "true",
                                "JITRACE_DEMO_PARTS",
                                "false",
                                "JITRACE_JVM_OPTIONS",
                                "",
                                "JITRACE_ROOT",
                                root.toString()))
                .ready();
        this.startedIn = Duration.ofNanos(System.nanoTime() - begun);
        this.processes = LauncherProcess.processes(home);
    }

    static void say(String format, Object... values) {
        System.out.println("benchmark: " + String.format(Locale.ROOT, format, values));
    }

    @Override
    public Path home() {
        return home;
    }

    @Override
    public String apiKey(String role) {
        return Client.row(Client.demo(url()).getJsonArray("apiKeys"), "role", role)
                .getString("key");
    }

    @Override
    public Connection connect(String database) throws SQLException {
        Connection connection =
                DatabaseAdminAccess.ofRunning(settings(), home.resolve("tmp")).connect();
        connection.setCatalog(database);
        return connection;
    }

    @Override
    public String url() {
        return launcher.url();
    }

    Duration startedIn() {
        return startedIn;
    }

    double serverSeconds() {
        return Processor.seconds(String.valueOf(processes.get("micro")));
    }

    double databaseSeconds() {
        return Processor.seconds(String.valueOf(processes.get("mariadbd")));
    }

    /** Processor time of server and database so far. */
    double seconds() {
        return serverSeconds() + databaseSeconds();
    }

    /** The share of one core that server and database take during this time. */
    double shareOver(Duration time) throws InterruptedException {
        double before = seconds();
        Thread.sleep(time);
        return (seconds() - before) * 1000 / time.toMillis();
    }

    /** Waits for the work that follows a load, so that it counts too. */
    void awaitQuiet() throws InterruptedException {
        int tries = 0;
        while (tries < QUIET_TRIES_MAX && shareOver(Duration.ofSeconds(1)) >= QUIET_SHARE) {
            tries++;
        }
    }

    long databaseMegabytes() throws IOException {
        return megabytes("db");
    }

    long chainMegabytes() throws IOException {
        return megabytes("chain");
    }

    private long megabytes(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve(folder))) {
            return files.mapToLong(file -> file.toFile().length()).sum() >> 20;
        }
    }

    /** Returns the processor time of a backup, which this process makes. */
    double backUp() throws IOException {

        List<String> said = new ArrayList<>();
        double before = seconds() + Processor.seconds("self");
        int code = BackupCommands.backup(settings(), Optional.of(Running.newHome("file")), true, said::add);
        assertThat(code).as(said.toString()).isZero();
        return seconds() + Processor.seconds("self") - before;
    }

    private LauncherSettings settings() {
        Map<String, String> settings =
                Map.of("JITRACE_ROOT", root.toString(), "JITRACE_HOME", home.toString(), "JITRACE_DEMO", "true");
        return LauncherSettings.from(name -> settings.getOrDefault(name, ""));
    }

    @Override
    public void close() {
        launcher.close();
    }
}
