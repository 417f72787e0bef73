package com.jitrace.launcher.database;

import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The least rights of the administrator, and a trial of them: each statement is of a kind that the application needs for a new organisation. */
final class DatabaseAdminRights {
    private static final String ON_DATABASES =
            "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP, INDEX, REFERENCES ON ";

    /** Errors for a missing right, by the number that MySQL and MariaDB share. */
    private static final Set<Integer> DENIED = Set.of(1044, 1045, 1142, 1143, 1227, 1370, 1410, 1698);

    /** The lobby's own role: it can read an empty database. */
    private static final String ROLE = RunningDatabase.LOBBY;

    private static final String GRANT_ROLE = "GRANT " + ROLE + " TO ";

    private final Connection administrator;
    private final DatabaseServerVersion version;
    private final External server;

    DatabaseAdminRights(Connection administrator, DatabaseServerVersion version, External server) {
        this.administrator = administrator;
        this.version = version;
        this.server = server;
    }

    /** The statements that give a login the least rights. */
    static List<String> grants(boolean mariaDb, String who) {
        return List.of(
                "GRANT " + (mariaDb ? "CREATE USER" : "CREATE ROLE, ROLE_ADMIN") + " ON *.* TO " + who + ";",
                "GRANT SELECT (user, host) ON mysql.user TO " + who + ";",
                ON_DATABASES + "`jitrace%`.* TO " + who + " WITH GRANT OPTION;",
                ON_DATABASES + "`jt%`.* TO " + who + " WITH GRANT OPTION;");
    }

    /** With {@code partial_revokes}, MySQL takes the % in a database's name as a plain character. */
    static List<String> grantsWithoutWildcards(String who) {
        return List.of(grants(false, who).get(0), ON_DATABASES + "*.* TO " + who + " WITH GRANT OPTION;");
    }

    /** One line with the refused statement and what to run; empty if the administrator can do everything. */
    Optional<String> lacking() throws SQLException {
        // like an organisation's database by its name, so it needs the same rights
        String trial = "jtcheck" + UUID.randomUUID().toString().substring(0, 8);
        try (Statement statement = administrator.createStatement()) {
            try {
                for (String sql : statements(trial)) {
                    Optional<String> refused = refusal(statement, sql);
                    if (refused.isPresent()) {
                        return refused;
                    }
                }
            } finally {
                refusal(statement, "DROP DATABASE IF EXISTS `" + trial + "`");
            }
        }
        return Optional.empty();
    }

    private List<String> statements(String trial) throws SQLException {
        String database = "`" + trial + "`";
        List<String> all = new ArrayList<>(List.of(
                "CREATE DATABASE IF NOT EXISTS " + RunningDatabase.LOBBY,
                "CREATE ROLE IF NOT EXISTS " + ROLE,
                "GRANT SELECT ON " + RunningDatabase.LOBBY + ".* TO " + ROLE,
                "SELECT host FROM mysql.user WHERE user = ''"));
        poolNames().forEach(pool -> all.add(GRANT_ROLE + pool));
        all.addAll(List.of(
                "CREATE DATABASE " + database,
                "CREATE TABLE " + database + ".a (id INT PRIMARY KEY)",
                "CREATE TABLE " + database + ".b (a INT, FOREIGN KEY (a) REFERENCES " + database + ".a (id))",
                "ALTER TABLE " + database + ".a ADD COLUMN b INT, ADD KEY (b)",
                "INSERT INTO " + database + ".a VALUES (1, 1)",
                "UPDATE " + database + ".a SET b = 2",
                "DELETE FROM " + database + ".a",
                "GRANT SELECT, INSERT, UPDATE, DELETE ON " + database + ".* TO " + ROLE,
                "REVOKE SELECT, INSERT, UPDATE, DELETE ON " + database + ".* FROM " + ROLE,
                "DROP DATABASE " + database));
        return all;
    }

    /** The pool's login with each of its hosts; none if the administrator may not look, which the statements then show. */
    private List<String> poolNames() throws SQLException {
        List<String> names = new ArrayList<>();
        try (PreparedStatement query = administrator.prepareStatement("SELECT host FROM mysql.user WHERE user = ?")) {
            query.setString(1, server.pool().user());
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    names.add(quoted(server.pool().user(), rows.getString(1)));
                }
            }
        } catch (SQLException e) {
            if (!DENIED.contains(e.getErrorCode())) {
                throw e;
            }
        }
        return names;
    }

    private Optional<String> refusal(Statement statement, String sql) throws SQLException {
        try {
            statement.execute(sql);
            return Optional.empty();
        } catch (SQLException e) {
            String said = "The administrator " + server.administrator().user() + " cannot run \"" + sql + "\": "
                    + DatabaseConnectionResult.reason(e) + ".";
            return Optional.of(DENIED.contains(e.getErrorCode()) ? said + " " + advice(sql) : said);
        }
    }

    private String advice(String refused) throws SQLException {
        if (JdbcStatements.list(administrator, "SHOW VARIABLES LIKE 'partial_revokes'", row -> row.getString(2))
                .contains("ON")) {
            return "The server has partial_revokes on, so give it the rights for all databases: "
                    + String.join(" ", grantsWithoutWildcards(who()));
        }
        // on MariaDB a role belongs to the login that created it; a missing right would have shown at CREATE ROLE
        return version.mariaDb() && refused.startsWith(GRANT_ROLE)
                ? "Another login created this role. Use that one, or run this for each role whose name begins with jt or"
                        + " jitrace: " + GRANT_ROLE + who() + " WITH ADMIN OPTION;"
                : "Give it the rights: " + String.join(" ", grants(version.mariaDb(), who()));
    }

    private String who() throws SQLException {
        try (Statement statement = administrator.createStatement();
                ResultSet row = statement.executeQuery("SELECT CURRENT_USER()")) {
            row.next();
            String name = row.getString(1);
            int at = name.lastIndexOf('@');
            return quoted(name.substring(0, at), name.substring(at + 1));
        }
    }

    private static String quoted(String user, String host) {
        return "'" + user.replace("'", "''") + "'@'" + host.replace("'", "''") + "'";
    }
}
