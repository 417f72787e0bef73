package com.jitrace.launcher.database;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.PortOwnerFinder;
import com.jitrace.launcher.settings.LauncherSettings.Login;
import com.jitrace.launcher.trouble.StartFailedException;
import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * An embedded MariaDB in the data folder. It is initialised at the first start, and listens on a free port of the
 * loopback address. Its two users get the passwords of the data folder at every start; root and anonymous users are removed.
 */
public final class EmbeddedDatabase implements RunningDatabase {
    private static final Duration STARTS_WITHIN = Duration.ofSeconds(60);
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(30);
    private static final Duration BOOTSTRAPS_WITHIN = Duration.ofSeconds(120);
    /** The URL of the running server, for a backup. */
    static final String ADDRESS = "run/database";

    static final String ADMINISTRATOR = "jitrace_admin";
    static final String ADMINISTRATOR_PASSWORD = "database-administrator";
    static final String OPTIONS = "sslMode=DISABLED";
    private static final long BUFFER_POOL_BYTES_MIN = 128L << 20;
    private static final long BUFFER_POOL_BYTES_MAX = 2L << 30;
    private static final int MEMORY_PER_BUFFER_POOL = 16;
    private static final int CONNECTIONS_MAX = 150;
    private static final Map<String, String> ENVIRONMENT =
            Map.of("LC_ALL", "C.UTF-8", "TZ", "UTC", "PATH", "/usr/bin:/bin");

    private final DataFolder folder;
    private final ChildProcess server;
    private final String url;
    private final Login administrator;
    private final Login pool;

    private EmbeddedDatabase(DataFolder folder, ChildProcess server, String url, Login administrator, Login pool) {
        this.folder = folder;
        this.server = server;
        this.url = url;
        this.administrator = administrator;
        this.pool = pool;
    }

    /** Returns when both logins work. */
    public static EmbeddedDatabase start(DataFolder folder) {
        try {

            Path data = folder.root().resolve("db");
            MariaDbProgram program = MariaDbProgram.choose(folder.root(), data, MariaDbProgram.searchPath());
            if (!Files.exists(data.resolve("mysql"))) {
                bootstrap(folder, program, data);
            }
            program.noteAsWriterOf(data);
            return start(folder, program, data);
        } catch (IOException e) {
            throw new StartFailedException("The embedded database cannot be prepared: " + e.getMessage(), e);
        }
    }

    /** Names the server without unpacking or starting it; throws with what to install. */
    public static String check() {
        boolean packed = MariaDbProgram.isMachineOfThePackedOne() && SystemLibraries.areThere();
        return packed
                ? "embedded MariaDB"
                : MariaDbProgram.installed(MariaDbProgram.searchPath())
                        .map(program -> "embedded " + program.version() + " of " + program.executable())
                        .orElseThrow(MariaDbProgram::noneRuns);
    }

    private static List<String> command(MariaDbProgram program, Path data, Path tmp) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                program.executable().toString(),
                "--no-defaults",
                "--basedir=" + program.base(),
                "--datadir=" + data,
                "--tmpdir=" + Files.createDirectories(tmp.resolve("db")),
                "--lc-messages-dir=" + program.share(),
                "--character-sets-dir=" + program.share().resolve("charsets"),
                "--innodb-buffer-pool-size=" + bufferPoolBytes(),
                // a file for each of an organisation's hundred tables would treble its disk space and the time to
                // create it
                "--innodb-file-per-table=0",
                "--skip-log-bin"));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--user=root");
        }
        return command;
    }

    /** A share of the machine's memory, of which the server takes only what its data fill. */
    private static long bufferPoolBytes() {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return Math.clamp(memory / MEMORY_PER_BUFFER_POOL, BUFFER_POOL_BYTES_MIN, BUFFER_POOL_BYTES_MAX);
    }

    private static void bootstrap(DataFolder folder, MariaDbProgram program, Path data) throws IOException {
        Path fresh = folder.root().resolve("db.new");
        DataFolder.delete(fresh);
        Files.createDirectories(fresh);
        List<String> command = command(program, fresh, folder.tmp());
        command.add("--bootstrap");
        Path log = folder.log("mariadb-bootstrap");
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().putAll(ENVIRONMENT);
        Path input = folder.tmp().resolve("system-tables.sql");
        try (OutputStream sql = Files.newOutputStream(input)) {
            sql.write("CREATE DATABASE IF NOT EXISTS mysql;\nUSE mysql;\n".getBytes(StandardCharsets.US_ASCII));
            for (Path script : program.systemTables()) {
                Files.copy(script, sql);
            }
        }
        Process process = builder.redirectInput(input.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            if (!process.waitFor(BOOTSTRAPS_WITHIN.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                process.destroyForcibly();

                throw new StartFailedException("The embedded database could not be initialised: see " + log);
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new StartFailedException("Interrupted while the embedded database was initialised", e);
        }
        Files.delete(input);
        program.noteAsWriterOf(fresh);
        // Only a complete database gets the final name. If the launcher is killed before, the next start deletes
        // db.new.
        Files.move(fresh, data);
    }

    private static EmbeddedDatabase start(DataFolder folder, MariaDbProgram program, Path data) throws IOException {
        Login administrator = new Login(ADMINISTRATOR, folder.secrets().password(ADMINISTRATOR_PASSWORD));
        Login pool = new Login("jitrace_app", folder.secrets().password("database-pool"));
        Path users = folder.tmp().resolve("users.sql");
        SecretFiles.writePrivate(users, userStatements(administrator, pool).getBytes(StandardCharsets.UTF_8));
        int port = PortOwnerFinder.choose("127.0.0.1", 0);
        List<String> command = command(program, data, folder.tmp());
        command.addAll(List.of(
                "--init-file=" + users,
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--socket=" + folder.socket(),
                "--pid-file=" + folder.tmp().resolve("db.pid"),
                "--skip-ssl",
                "--skip-name-resolve",
                "--performance-schema=OFF",
                "--max-connections=" + CONNECTIONS_MAX,
                "--character-set-server=utf8mb4",
                "--collation-server=utf8mb4_unicode_ci",
                "--version=" + program.announcedVersion()));
        ChildProcess server = ChildProcess.start(
                new ChildProcess.Order("mariadbd", command, ENVIRONMENT, folder.log("mariadbd"), STOPS_WITHIN));
        folder.remember(server);
        EmbeddedDatabase database =
                new EmbeddedDatabase(folder, server, "jdbc:mysql://127.0.0.1:" + port + "/", administrator, pool);
        try {
            database.awaitLogins();
        } catch (RuntimeException e) {
            database.close();
            throw e;
        } finally {
            Files.deleteIfExists(users);
        }
        Files.writeString(folder.root().resolve(ADDRESS), database.url());
        return database;
    }

    private static String userStatements(Login administrator, Login pool) {
        StringBuilder sql = new StringBuilder("DELETE FROM mysql.global_priv WHERE User IN ('root', '');\n"
                + "DELETE FROM mysql.proxies_priv;\nFLUSH PRIVILEGES;\nDROP DATABASE IF EXISTS test;\n"
                + "CREATE DATABASE IF NOT EXISTS " + LOBBY + ";\n");
        for (Login login : List.of(administrator, pool)) {
            String user = "'" + login.user() + "'@'127.0.0.1' IDENTIFIED BY '" + login.password() + "';\n";
            sql.append("CREATE USER IF NOT EXISTS ")
                    .append(user)
                    .append("ALTER USER ")
                    .append(user);
        }
        return sql.append("GRANT ALL PRIVILEGES ON *.* TO '" + administrator.user()
                        + "'@'127.0.0.1' WITH GRANT OPTION;\n")
                .append("GRANT SELECT ON " + LOBBY + ".* TO '" + pool.user() + "'@'127.0.0.1';\n")
                .toString();
    }

    private void awaitLogins() {
        boolean works = DeadlinePoller.await(
                STARTS_WITHIN,
                () -> !server.alive()
                        || (server.logTail().contains("ready for connections")
                                && DatabaseConnectionResult.of(url, administrator, "SELECT 1")
                                        instanceof DatabaseConnectionResult.Done
                                && DatabaseConnectionResult.of(poolUrl(), pool, "SELECT 1")
                                        instanceof DatabaseConnectionResult.Done));
        if (!works || !server.alive()) {
            throw new StartFailedException("The embedded database did not start: "
                    + server.logTail()
                            .lines()
                            .filter(line -> line.contains("[ERROR]"))
                            .findFirst()
                            .orElse("no error given")
                    + " (log: " + server.logFile() + ")");
        }
    }

    public ChildProcess process() {
        return server;
    }

    @Override
    public String url() {
        return url;
    }

    @Override
    public String poolUrl() {
        return PoolUrl.of(url, options());
    }

    /** The server has no TLS; it listens on the loopback address only. */
    @Override
    public String options() {
        return OPTIONS;
    }

    @Override
    public Login administrator() {
        return administrator;
    }

    @Override
    public Login pool() {
        return pool;
    }

    @Override
    public void close() {
        server.stop();
        folder.forget(server);
    }
}
