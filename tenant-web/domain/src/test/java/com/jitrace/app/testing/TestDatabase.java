package com.jitrace.app.testing;

import com.jitrace.app.organisation.tenancy.DatabaseAdminLogin;
import com.jitrace.app.organisation.tenancy.DatabaseServers;
import com.jitrace.app.organisation.tenancy.TenantConnectionProvider;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.ExternalDatabase;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.NamePrincipal;
import io.agroal.api.security.SimplePassword;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.engine.transaction.jta.platform.internal.JBossStandAloneJtaPlatform;

/**
 * The embedded database, or the server that JITRACE_TEST_DB_URL and its companions name, with a pool whose connections join the transaction, and the
 * product's persistence units. Each run begins without organisations.
 */
final class TestDatabase {
    private static final int CONNECTIONS_MAX = 24;

    /** The path of a socket has a limited length, so with a long path of the checkout the database is elsewhere. */
    private static final int PATH_CHARACTERS_MAX = 80;

    private final TestTransactions transactions;
    private final DataFolder folder;
    private final RunningDatabase server;
    private final Map<Integer, AgroalDataSource> pools = new ConcurrentHashMap<>();
    private final Map<Integer, DatabaseAdminLogin> logins = new ConcurrentHashMap<>();

    TestDatabase(TestTransactions transactions) {
        this.transactions = transactions;
        folder = DataFolder.open(home(), line -> {});
        server = start(folder);
        try {
            if (server instanceof EmbeddedDatabase) {
                spareTheDisk(server);
            } else {
                dropOrganisations();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the database for tests", e);
        }
        add(DatabaseServers.FIRST, server);
    }

    /** Makes a server known to the application, as a start with its settings does. */
    void add(int number, RunningDatabase added) {
        remove(number);
        logins.put(
                number,
                new DatabaseAdminLogin(
                        added.url(),
                        added.options(),
                        added.administrator().user(),
                        added.administrator().password(),
                        added.pool().user()));
        try {
            pools.put(
                    number,
                    AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                            .connectionPoolConfiguration(settings -> settings.maxSize(CONNECTIONS_MAX)
                                    .connectionFactoryConfiguration(connection -> connection
                                            .jdbcUrl(added.poolUrl())
                                            .principal(new NamePrincipal(
                                                    added.pool().user()))
                                            .credential(new SimplePassword(
                                                    added.pool().password()))))));
        } catch (SQLException e) {
            throw new IllegalStateException("the pool for tests", e);
        }
    }

    void remove(int number) {
        logins.remove(number);
        Optional.ofNullable(pools.remove(number)).ifPresent(AgroalDataSource::close);
    }

    RunningDatabase first() {
        return server;
    }

    private AgroalDataSource pool(int number) {
        return Objects.requireNonNull(pools.get(number));
    }

    /**
     * Its settings have names of their own, because the organisations there are dropped. JITRACE_TEST_DB_USER is read like JITRACE_DB_USER, and so on;
     * each may be a property like {@code jitrace.test.db.url}.
     */
    static LauncherSettings settings() {
        return LauncherSettings.from(
                name -> name.startsWith("JITRACE_DB_") ? setting(name.replace("JITRACE_DB_", "JITRACE_TEST_DB_")) : "");
    }

    private static RunningDatabase start(DataFolder folder) {
        return settings().database() instanceof External other
                ? ExternalDatabase.check(other, folder, line -> {})
                : startEmpty(folder);
    }

    /** New files are made faster than the thousands of tables of the last run are dropped. */
    private static RunningDatabase startEmpty(DataFolder folder) {
        try {
            DataFolder.delete(folder.root().resolve("db"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return EmbeddedDatabase.start(folder);
    }

    private static String setting(String name) {
        String variable = System.getenv(name);
        return System.getProperty(name.toLowerCase(Locale.ROOT).replace('_', '.'), variable == null ? "" : variable);
    }

    private static Path home() {
        Path beside = TestApplication.FOLDER.resolve("database");
        try {
            return beside.toString().length() <= PATH_CHARACTERS_MAX ? beside : Files.createTempDirectory("jitrace");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Connection asAdministrator() throws SQLException {
        return DriverManager.getConnection(
                server.url() + "?" + server.options(),
                server.administrator().user(),
                server.administrator().password());
    }

    /** Each organisation has about ninety tables, and no test here cuts the power. */
    static void spareTheDisk(RunningDatabase embedded) throws SQLException {
        try (Connection connection = DatabaseAdminAccess.to(embedded).connect();
                Statement statement = connection.createStatement()) {
            statement.execute("SET GLOBAL innodb_flush_log_at_trx_commit = 0, innodb_file_per_table = 0, sync_frm = 0");
        }
    }

    private void dropOrganisations() throws SQLException {
        try (Connection connection = asAdministrator();
                Statement statement = connection.createStatement()) {
            List<String> known = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery("SELECT schema_name FROM information_schema.schemata"
                    + " WHERE schema_name LIKE 'jt%' OR schema_name = 'jitracecontrol'")) {
                while (rows.next()) {
                    known.add(rows.getString(1));
                }
            }
            for (String name : known) {
                statement.execute("DROP DATABASE `" + name + "`");
            }
        }
    }

    /** The server's own counters, so that rows which a query reads and does not return count too.  MySQL has another name for the rows. */
    DatabaseWork workSoFar() {
        Map<String, Long> status = new HashMap<>();
        try (Connection connection = asAdministrator();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SHOW GLOBAL STATUS WHERE variable_name IN ('Com_select',"
                                + " 'Com_insert', 'Com_insert_select', 'Com_update', 'Com_delete', 'Rows_read', 'Innodb_rows_read', 'Handler_write')")) {
            while (rows.next()) {
                status.put(rows.getString(1), rows.getLong(2));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the counters of the database", e);
        }
        Long ofMySql = status.remove("Innodb_rows_read");
        long read = Objects.requireNonNullElse(status.remove("Rows_read"), Objects.requireNonNullElse(ofMySql, 0L));
        long inserted = Objects.requireNonNull(status.remove("Handler_write"));
        return new DatabaseWork(
                status.values().stream().mapToLong(Long::longValue).sum(), read, inserted);
    }

    DatabaseServers servers() {
        return new DatabaseServers(logins);
    }

    /** The unit of persistence.xml, with replacements for what the server provides. */
    EntityManagerFactory unit(String name) {
        return Persistence.createEntityManagerFactory(
                name,
                Map.of(
                        AvailableSettings.JAKARTA_JTA_DATASOURCE,
                        pool(DatabaseServers.FIRST),
                        AvailableSettings.MULTI_TENANT_CONNECTION_PROVIDER,
                        new TenantConnectionProvider(this::joining),
                        AvailableSettings.JTA_PLATFORM,
                        new JBossStandAloneJtaPlatform()));
    }

    private DataSource joining(int number) {
        return (DataSource) Proxy.newProxyInstance(
                TestDatabase.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getConnection")) {
                        return transactions.join(pool(number).getConnection());
                    }
                    throw new UnsupportedOperationException(method.getName());
                });
    }

    void close() {
        remove(DatabaseServers.FIRST);
        server.close();
        folder.close();
    }
}
