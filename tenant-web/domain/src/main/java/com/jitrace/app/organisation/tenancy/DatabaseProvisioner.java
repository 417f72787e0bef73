package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.jspecify.annotations.Nullable;

/** Creates and migrates databases, each with the only role that can read it. It uses the administrator's own connection, outside the pool and JTA. */
@ApplicationScoped
public class DatabaseProvisioner {

    private static final int LOCK_WAIT_SECONDS_MAX = 60;

    private final DatabaseServers servers;
    private final DatabasePlacements databasePlacements;
    private volatile @Nullable SchemaVersions newest;
    private volatile int newestOfControl;

    @Inject
    DatabaseProvisioner(DatabaseServers servers, DatabasePlacements databasePlacements) {
        this.servers = servers;
        this.databasePlacements = databasePlacements;
    }

    /** Creates the control database if it is missing, migrates it to the newest version, and records the servers in it; repeatable. */
    public void provisionControl() {
        createWithRole(DatabasePlacement.CONTROL);
        migrate(DatabasePlacement.CONTROL, "control", "flyway_schema_history");
        newestOfControl = newest("control");
        refuseTooNewTables();
        databasePlacements.registerServers();
    }

    /** Creates an organisation's database if it is missing and migrates it to the newest version; repeatable. */
    void provision(DatabasePlacement placement) {
        createWithRole(placement);
        migrate(placement, "organisation", "flyway_schema_history");
        migrate(placement, "readmodel", "rm_schema_history");
    }

    /** Migrates an organisation's database and gives it its role. A database that is missing is not replaced by an empty one. */
    void upgrade(DatabasePlacement placement) {
        try (Connection connection = connect(placement)) {
            lockAgainstMoves(connection);
            provision(placement);
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "the database " + placement.tenant() + " cannot be opened: " + e.getMessage(), e);
        }
    }

    /** Until the connection is closed, no move takes the tables away. Throws if one has done so, because they must not be created again. */
    static void lockAgainstMoves(Connection connection) throws SQLException {
        String lock = "SELECT GET_LOCK(DATABASE(), " + LOCK_WAIT_SECONDS_MAX + ")";
        if (!SchemaCloneScript.column(connection, lock, 1).contains("1")) {
            throw new NoConnectionException("another process is changing its tables");
        } else if (SchemaCloneScript.column(connection, "SHOW TABLES", 1).isEmpty()) {
            throw new NoConnectionException("it has no tables on this server");
        }
    }

    /** Drops what {@link #create} has made, or left when it failed. */
    void discard(DatabasePlacement placement) throws SQLException {
        try (Connection connection = connect(placement.server(), "");
                Statement statement = connection.createStatement()) {
            statement.execute("DROP DATABASE IF EXISTS `" + placement.database() + "`");
        }
    }

    /**
     * Creates the database of a new organisation.
     *
     * @param script what an earlier call returned for this version of the tables, or ""
     * @return the script for the next call
     */
    String create(DatabasePlacement placement, String script) {
        if (script.isEmpty()) {
            provision(placement);
        } else {
            createWithRole(placement);
        }
        try (Connection connection = connect(placement)) {
            if (script.isEmpty()) {
                return SchemaCloneScript.of(connection);
            }
            SchemaCloneScript.run(connection, script);
            return script;
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "the tables of " + placement.tenant() + " could not be created: " + e.getMessage(), e);
        }
    }

    /** The newest migrations of this program; call it once the control database exists. */
    SchemaVersions newest() {
        SchemaVersions known = newest;
        if (known == null) {
            known = new SchemaVersions(newest("organisation"), newest("readmodel"));
            newest = known;
        }
        return known;
    }

    /** With a history table that does not exist, Flyway lists all migrations as pending. */
    private int newest(String set) {
        MigrationInfo[] pending =
                flyway(DatabasePlacement.CONTROL, set, "no_history").info().pending();
        return pending[pending.length - 1].getVersion().getMajor().intValueExact();
    }

    void createWithRole(DatabasePlacement placement) {
        String database = placement.database();
        String poolUser = servers.login(placement.server()).poolUser();
        try (Connection connection = connect(placement.server(), "");
                Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION lock_wait_timeout = " + LOCK_WAIT_SECONDS_MAX);
            statement.execute("CREATE DATABASE IF NOT EXISTS `" + database
                    + "` CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci");
            statement.execute("CREATE ROLE IF NOT EXISTS `" + database + "`");
            statement.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON `" + database + "`.* TO `" + database + "`");
            for (String host : hostsOf(poolUser, connection)) {
                statement.execute("GRANT `" + database + "` TO `" + poolUser + "`@`" + host + "`");
            }
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "the database " + database + " could not be created; does the administrator have the rights? "
                            + e.getMessage(),
                    e);
        }
    }

    private static List<String> hostsOf(String poolUser, Connection connection) throws SQLException {
        List<String> hosts = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement("SELECT host FROM mysql.user WHERE user = ?")) {
            query.setString(1, poolUser);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    hosts.add(rows.getString("host"));
                }
            }
        }
        if (hosts.isEmpty()) {
            throw new SQLException("the pool's user " + poolUser + " does not exist on the database server");
        }
        return hosts;
    }

    private Flyway flyway(DatabasePlacement placement, String set, String historyTable) {
        DatabaseAdminLogin login = servers.login(placement.server());
        return Flyway.configure(DatabaseProvisioner.class.getClassLoader())
                .dataSource(login.url(placement.database()), login.user(), login.password())
                .locations("classpath:db/" + set)
                .table(historyTable)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .load();
    }

    void migrate(DatabasePlacement placement, String set, String historyTable) {
        flyway(placement, set, historyTable).migrate();
    }

    private void refuseTooNewTables() {
        try (Connection control = connect(DatabasePlacement.CONTROL)) {
            if (isOfNewerVersion(control)) {
                throw new StartRefusedException(NewerSchemaGuard.SENTENCE);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the control database cannot be read: " + e.getMessage(), e);
        }
    }

    /** Whether the control database names a migration that this program lacks, of its own tables or of the organisations'. */
    boolean isOfNewerVersion(Connection control) throws SQLException {
        try (Statement statement = control.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT organisation_version, read_model_version, (SELECT MAX(CAST(version AS UNSIGNED))"
                                + " FROM flyway_schema_history) AS control_version FROM organisation_schema")) {
            return row.next()
                    && (row.getInt("control_version") > newestOfControl
                            || SchemaVersions.read(row).isNewerThan(newest()));
        }
    }

    /** Lets the ids of each table that counts them go on at the given number, unless they are higher already. The database must be migrated. */
    public void raiseNextIds(OrganisationId organisation, ToLongFunction<String> nextIdOfTable) {
        DatabasePlacement placement = databasePlacements.read(organisation);
        try (Connection connection = connect(placement);
                Statement statement = connection.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (ResultSet counted = statement.executeQuery(
                    "SELECT table_name AS counted_table FROM information_schema.columns WHERE table_schema = DATABASE() AND extra LIKE '%auto_increment%'")) {
                while (counted.next()) {
                    tables.add(counted.getString("counted_table"));
                }
            }
            for (String table : tables) {
                statement.execute("ALTER TABLE " + table + " AUTO_INCREMENT = " + nextIdOfTable.applyAsLong(table));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the ids of organisation " + organisation + " could not be raised", e);
        }
    }

    Connection connect(DatabasePlacement placement) throws SQLException {
        return connect(placement.server(), placement.database());
    }

    private Connection connect(int server, String database) throws SQLException {
        DatabaseAdminLogin login = servers.login(server);
        return DriverManager.getConnection(login.url(database), login.user(), login.password());
    }
}
