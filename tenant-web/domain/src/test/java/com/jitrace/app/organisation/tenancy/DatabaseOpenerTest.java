package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
@Tag("always")
class DatabaseOpenerTest {
    private final TestApplication application = TestApplication.running();
    private final DatabaseAdminLogin login =
            application.the(DatabaseServers.class).login(DatabaseServers.FIRST);
    private final DatabaseProvisioner databaseProvisioner = application.the(DatabaseProvisioner.class);

    @Test
    void aCopyOfTheEmptyDatabaseEqualsAMigratedOne() throws SQLException {
        OrganisationId migrated = OrganisationId.random(new SecureRandom());
        OrganisationId copied = OrganisationId.random(new SecureRandom());
        String script = databaseProvisioner.create(DatabasePlacement.initial(migrated, DatabaseServers.FIRST), "");
        databaseProvisioner.create(DatabasePlacement.initial(copied, DatabaseServers.FIRST), script);
        // finds nothing to do, and checks the history against the migrations
        databaseProvisioner.provision(DatabasePlacement.initial(copied, DatabaseServers.FIRST));

        try (Connection connection = connect(copied)) {
            assertThat(plain(SchemaCloneScript.of(connection)))
                    .contains("CREATE TABLE `outbox`", "INSERT INTO `rm_cursor`")
                    .isEqualTo(plain(script));
        }
    }

    @Test
    void anOlderDatabaseIsMigratedWhenItIsFirstUsed() throws SQLException {
        OrganisationId older = application.the(OrganisationDirectory.class).prepare();
        try (Connection connection = connect(older);
                Statement statement = connection.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery("SHOW TABLES LIKE 'rm\\_%'")) {
                while (rows.next()) {
                    tables.add(rows.getString(1));
                }
            }
            statement.execute("DROP TABLE " + String.join(", ", tables));
        }

        assertThat(TestSessions.<Long>inTransaction(older, Sql.of("SELECT COUNT(*) FROM rm_cursor")::number))
                .isEqualTo(1);
    }

    @Test
    void aMissingDatabaseIsNotReplacedByAnEmptyOne() {
        OrganisationId missing = OrganisationId.random(new SecureRandom());

        assertThatThrownBy(() -> TestSessions.inTransaction(missing, Sql.of("SELECT 1")::number))
                .hasMessageContaining("cannot be opened");
        assertThatThrownBy(() -> connect(missing)).isInstanceOf(SQLException.class);
    }

    private Connection connect(OrganisationId organisation) throws SQLException {
        return DriverManager.getConnection(login.url(organisation.databaseName()), login.user(), login.password());
    }

    /** MySQL names the character set of a copied column, which its collation implies. */
    private static String plain(String script) {
        return script.replace(" CHARACTER SET utf8mb4 COLLATE", " COLLATE");
    }
}
