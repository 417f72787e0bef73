package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.jitrace.app.testing.TestApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An older program runs on the tables of a newer one, until that removes something. */
@Tag("mysql")
@Tag("always")
class NewerTablesTest {
    private final TestApplication application = TestApplication.running();

    private void change(String sql) {
        application
                .the(Databases.class)
                .control(session -> session.createNativeMutationQuery(sql).executeUpdate());
    }

    @Test
    void tablesOfANewerVersionAreUsedUntilSomethingIsRemoved() {
        DatabaseProvisioner databaseProvisioner = application.the(DatabaseProvisioner.class);
        change("insert into flyway_schema_history (installed_rank, version, description, type, script, checksum,"
                + " installed_by, execution_time, success) values (900, '900', 'of tomorrow', 'SQL',"
                + " 'V900__of_tomorrow.sql', 1, 'test', 1, 1)");
        try {
            databaseProvisioner.provisionControl();
            change("update organisation_schema set oldest_program = oldest_program + 800");
            assertThatExceptionOfType(StartRefusedException.class)
                    .isThrownBy(databaseProvisioner::provisionControl)
                    .withMessageContaining("upgraded by a newer version of JiTrace, which has removed");
        } finally {
            change("update organisation_schema set oldest_program = oldest_program % 800");
            change("delete from flyway_schema_history where installed_rank = 900");
        }
        databaseProvisioner.provisionControl();
    }
}
