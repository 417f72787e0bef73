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
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.exception.FlywayValidateException;
import org.jspecify.annotations.Nullable;

/** Creates and migrates databases, each with the only role that can read it. It uses the administrator's own connection, outside the pool and JTA. */
@ApplicationScoped
public class Provisioning {
    static final String CONTROL_DATABASE = "jitracecontrol";
    private static final Set<MigrationState> FUTURE =
            Set.of(MigrationState.FUTURE_SUCCESS, MigrationState.FUTURE_FAILED);
    private static final int LOCK_WAIT_SECONDS_MAX = 60;

    private final AdministratorLogin login;
    private volatile @Nullable SchemaVersions newest;

    @Inject
    Provisioning(AdministratorLogin login) {
        this.login = login;
    }

    /** Creates the control database if it is missing and migrates it to the newest version; repeatable. */
    public void provisionControl() {
        provision(CONTROL_DATABASE);
        migrate(CONTROL_DATABASE, "control", "flyway_schema_history");
    }

    /** Creates an organisation's database if it is missing and migrates it to the newest version; repeatable. */
    public void provision(OrganisationId organisation) {
        provision(organisation.databaseName());
        migrate(organisation.databaseName(), "organisation", "flyway_schema_history");
        migrate(organisation.databaseName(), "readmodel", "rm_schema_history");
    }

    /** Migrates an organisation's database and gives it its role. A database that is missing is not replaced by an empty one. */
    void upgrade(OrganisationId organisation) {
        try (Connection connection = connect(organisation.databaseName())) {
            provision(organisation);
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "the database " + organisation.databaseName() + " cannot be opened: " + e.getMessage(), e);
        }
    }

    /**
     * Creates the database of a new organisation.
     *
     * @param script what an earlier call returned for this version of the tables, or ""
     * @return the script for the next call
     */
    String create(OrganisationId organisation, String script) {
        if (script.isEmpty()) {
            provision(organisation);
        } else {
            provision(organisation.databaseName());
        }
        try (Connection connection = connect(organisation.databaseName())) {
            if (script.isEmpty()) {
                return DatabaseScript.of(connection);
            }
            DatabaseScript.run(connection, script);
            return script;
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "the tables of " + organisation.databaseName() + " could not be created: " + e.getMessage(), e);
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
                flyway(CONTROL_DATABASE, set, "no_history").info().pending();
        return pending[pending.length - 1].getVersion().getMajor().intValueExact();
    }

    /** Drops the read model's tables and creates them again, empty; the projection then fills them again. */
    public void emptyReadModel(OrganisationId organisation) {
        String database = organisation.databaseName();
        try (Connection connection = connect("");
                Statement statement = connection.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (PreparedStatement query = connection.prepareStatement(
                    "SELECT table_name FROM information_schema.tables WHERE table_schema = ? AND table_name LIKE 'rm\\_%'")) {
                query.setString(1, database);
                try (ResultSet rows = query.executeQuery()) {
                    while (rows.next()) {
                        tables.add(rows.getString(1));
                    }
                }
            }
            for (String table : tables) {
                statement.execute("DROP TABLE `" + database + "`.`" + table + "`");
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the read model of " + database + " could not be emptied", e);
        }
        migrate(database, "readmodel", "rm_schema_history");
    }

    private void provision(String database) {
        try (Connection connection = connect("");
                Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION lock_wait_timeout = " + LOCK_WAIT_SECONDS_MAX);
            statement.execute("CREATE DATABASE IF NOT EXISTS `" + database
                    + "` CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci");
            statement.execute("CREATE ROLE IF NOT EXISTS `" + database + "`");
            statement.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON `" + database + "`.* TO `" + database + "`");
            for (String host : hostsOfPoolUser(connection)) {
                statement.execute("GRANT `" + database + "` TO `" + login.poolUser() + "`@`" + host + "`");
            }
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "the database " + database + " could not be created; does the administrator have the rights? "
                            + e.getMessage(),
                    e);
        }
    }

    private List<String> hostsOfPoolUser(Connection connection) throws SQLException {
        List<String> hosts = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement("SELECT host FROM mysql.user WHERE user = ?")) {
            query.setString(1, login.poolUser());
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    hosts.add(rows.getString(1));
                }
            }
        }
        if (hosts.isEmpty()) {
            throw new SQLException("the pool's user " + login.poolUser() + " does not exist on the database server");
        }
        return hosts;
    }

    private Flyway flyway(String database, String set, String historyTable) {
        return Flyway.configure(Provisioning.class.getClassLoader())
                .dataSource(login.url(database), login.user(), login.password())
                .locations("classpath:db/" + set)
                .table(historyTable)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                // by default Flyway accepts migrations that it does not know if they are newer than its own
                .ignoreMigrationPatterns(new String[0])
                .load();
    }

    private void migrate(String database, String set, String historyTable) {
        Flyway flyway = flyway(database, set, historyTable);
        try {
            flyway.migrate();
        } catch (FlywayValidateException e) {
            refuseNewer(database, flyway.info());
            throw e;
        }
    }

    private static void refuseNewer(String database, MigrationInfoService info) {
        MigrationInfo newest = info.current();
        if (newest != null && FUTURE.contains(newest.getState())) {
            throw new StartRefused("The database " + database + " was upgraded by a newer version of JiTrace (to "
                    + newest.getVersion() + ", " + newest.getDescription()
                    + "): start that version again, or restore the backup from before the upgrade");
        }
    }

    private Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(login.url(database), login.user(), login.password());
    }
}
