package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.browser.Nginx;
import com.jitrace.launcher.database.DatabaseServerCheck;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.process.PortOwnerFinder;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.settings.LauncherSettings.Login;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Two MySQL servers behind one address, set up by the manual, with {@code partial_revokes} on as managed servers have it. */
final class ReplicatedDatabase implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private record Server(Process script, int port, long pid) {}

    private final String password = UUID.randomUUID().toString().substring(0, 23);
    private final Path folder = Running.newHome("mysql");
    private final int port = PortOwnerFinder.choose(HOST, 0);
    private final Server primary;
    private final Server replica;
    private Nginx address;

    ReplicatedDatabase() throws IOException, SQLException {
        primary = start(1);
        replica = start(2);
        run(
                replica,
                OperatorManual.AVAILABILITY
                        .blockWith("CHANGE REPLICATION")
                        .replace("db1.internal", HOST)
                        .replace("3306", String.valueOf(primary.port()))
                        .replace("<password>", password));
        run(primary, OperatorManual.AVAILABILITY.blockWith("source_enabled"));
        run(
                primary,
                "CREATE USER jitrace_admin IDENTIFIED BY '%1$s', jitrace_app IDENTIFIED BY '%1$s'".formatted(password));
        String advice = String.join(
                "",
                DatabaseServerCheck.lacks(new External(
                        External.FIRST,
                        url(primary.port()),
                        new Login("jitrace_admin", password),
                        new Login("jitrace_app", password),
                        Optional.empty())));
        assertThat(advice).contains("partial_revokes");
        run(primary, advice.substring(advice.indexOf("GRANT")));
        address = leadTo(primary);
    }

    Map<String, String> settings() {
        return Map.of(
                "JITRACE_DB_URL",
                url(port),
                "JITRACE_DB_ADMIN_USER",
                "jitrace_admin",
                "JITRACE_DB_ADMIN_PASSWORD",
                password,
                "JITRACE_DB_USER",
                "jitrace_app",
                "JITRACE_DB_PASSWORD",
                password);
    }

    /** The primary keeps its connections open and answers nothing, until it is killed. */
    void freezeAndKill(Runnable meanwhile) {
        LauncherProcess.signal("STOP", primary.pid());
        try {
            meanwhile.run();
        } finally {
            LauncherProcess.signal("KILL", primary.pid());
        }
    }

    void failOver() throws IOException, SQLException {
        run(replica, OperatorManual.AVAILABILITY.blockWith("STOP REPLICA"));
        address.close();
        address = leadTo(replica);
    }

    List<String> query(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(port), "tester", password)) {
            return JdbcStatements.texts(connection, sql);
        }
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(port), "tester", password)) {
            JdbcStatements.execute(connection, sql);
        }
    }

    private Nginx leadTo(Server server) throws IOException {
        return Nginx.withStream(
                folder,
                port,
                OperatorManual.AVAILABILITY
                        .blockWith("listen 3306")
                        .replace("listen 3306", "listen " + HOST + ":" + port)
                        .replace("db1.internal:3306", HOST + ":" + server.port()));
    }

    private Server start(int id) throws IOException {
        Path logins = Files.writeString(folder.resolve("logins.sql"), """
                SET sql_log_bin = 0;
                CREATE USER tester IDENTIFIED BY '%1$s', replica IDENTIFIED BY '%1$s';
                GRANT ALL ON *.* TO tester WITH GRANT OPTION;
                GRANT REPLICATION SLAVE ON *.* TO replica;
                """.formatted(password));
        Path pid = folder.resolve(id + ".pid");
        ProcessBuilder builder = new ProcessBuilder(
                        Running.root().resolve(".ci/database-server").toString(), "mysql-8.4")
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("DATABASE_PASSWORD", password);
        Path settings = Files.writeString(
                folder.resolve(id + ".cnf"),
                OperatorManual.AVAILABILITY.blockWith("gtid-mode").replace("server-id=1", "server-id=" + id));
        builder.environment().put("DATABASE_SETTINGS", settings.toString());
        builder.environment()
                .put(
                        "DATABASE_OPTIONS",
                        "--partial-revokes=ON --sync-binlog=0 --performance-schema=ON --init-file=%s --pid-file=%s"
                                .formatted(logins, pid));
        Process script = builder.start();
        String line = script.inputReader(StandardCharsets.UTF_8).readLine();
        assertThat(line).startsWith("ready ");
        return new Server(
                script,
                Integer.parseInt(line.split(" ", -1)[1]),
                Long.parseLong(Files.readString(pid).strip()));
    }

    private void run(Server server, String statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(server.port()), "tester", password)) {
            for (String statement : statements.replaceFirst(";$", "").split(";", -1)) {
                JdbcStatements.execute(connection, statement);
            }
        }
    }

    private static String url(int port) {
        return "jdbc:mysql://" + HOST + ":" + port + "/";
    }

    @Override
    public void close() throws IOException {
        address.close();
        for (Server server : List.of(primary, replica)) {
            server.script().getOutputStream().close();
            server.script().onExit().join();
        }
    }
}
