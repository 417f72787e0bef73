package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.jitrace.app.testing.TestApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An older program does not run on tables that a newer one has changed. */
@Tag("mysql")
class NewerTablesTest {
    private final TestApplication application = TestApplication.running();

    private void change(String sql) {
        application
                .the(Databases.class)
                .control(session -> session.createNativeMutationQuery(sql).executeUpdate());
    }

    @Test
    void tablesOfANewerVersionAreRefusedWithOneSentence() {
        Provisioning provisioning = application.the(Provisioning.class);
        change("insert into flyway_schema_history (installed_rank, version, description, type, script, checksum,"
                + " installed_by, execution_time, success) values (900, '900', 'of tomorrow', 'SQL',"
                + " 'V900__of_tomorrow.sql', 1, 'test', 1, 1)");
        try {
            assertThatExceptionOfType(StartRefused.class)
                    .isThrownBy(provisioning::provisionControl)
                    .withMessageContaining(
                            "jitracecontrol was upgraded by a newer version of JiTrace (to 900, of tomorrow)");
        } finally {
            change("delete from flyway_schema_history where installed_rank = 900");
        }
        provisioning.provisionControl();
    }
}
