package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program neither starts nor goes on once a newer one has migrated the databases. */
@Tag("mysql")
@Tag("always")
class NewerTablesTest {
    private final TestApplication application = TestApplication.running();
    private final Databases databases = application.the(Databases.class);
    private final DatabaseProvisioner databaseProvisioner = application.the(DatabaseProvisioner.class);
    private final DatabaseUpgrader databaseUpgrader = application.the(DatabaseUpgrader.class);

    @Test
    void aNewerControlMigrationIsRefused() {
        assertRefusedBetween(
                "INSERT INTO flyway_schema_history (installed_rank, version, description, type, script, checksum,"
                        + " installed_by, execution_time, success) VALUES (900, '900', 'of tomorrow', 'SQL',"
                        + " 'V900__of_tomorrow.sql', 1, 'test', 1, 1)",
                "DELETE FROM flyway_schema_history WHERE installed_rank = 900");
    }

    @Test
    void aNewerMigrationOfTheOrganisationsIsRefused() {
        assertRefusedBetween(
                "UPDATE organisation_schema SET organisation_version = organisation_version + 1",
                "UPDATE organisation_schema SET organisation_version = organisation_version - 1");
    }

    private void assertRefusedBetween(String upgrade, String restore) {
        OrganisationId brand = TestChannel.of("Outdated").brand().id();
        change(upgrade);
        try {
            assertThatExceptionOfType(StartRefusedException.class)
                    .isThrownBy(databaseProvisioner::provisionControl)
                    .withMessage(NewerSchemaGuard.SENTENCE);
            assertThat(databaseUpgrader.stopIfOutdated()).isTrue();
            assertThatThrownBy(() -> databases.readOnly(brand, () -> true))
                    .hasRootCauseMessage(NewerSchemaGuard.SENTENCE);
            assertThatThrownBy(() -> databases.inControlTransaction(() -> true))
                    .hasRootCauseMessage(NewerSchemaGuard.SENTENCE);
        } finally {
            application.the(NewerSchemaGuard.class).setOutdated(false);
            change(restore);
        }
        databaseProvisioner.provisionControl();
        assertThat(databaseUpgrader.stopIfOutdated()).isFalse();
    }

    private void change(String sql) {
        TestSessions.inControlTransaction(
                session -> session.createNativeMutationQuery(sql).executeUpdate());
    }
}
