package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.delivery.DeliveryReportChangedEvent;
import com.jitrace.app.organisation.event.EventLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.job.JobEndedEvent;
import com.jitrace.app.supply.quality.QualityNoticeSentEvent;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database of format version 2 in which a crash left work undone. */
@Tag("mysql")
@Tag("always")
class UpgradeToEventLogTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final DatabaseAdminLogin login =
            APPLICATION.the(DatabaseServers.class).login(DatabaseServers.FIRST);
    private final OrganisationId organisation = OrganisationId.random(new SecureRandom());

    @Test
    void stuckKeysComeFreeWaitingCopiesBecomeEventsAndOldBlocksAreNotPublished() throws SQLException {
        execute("", "CREATE DATABASE " + organisation.databaseName());
        migrate("organisation", "flyway_schema_history", "30");
        migrate("readmodel", "rm_schema_history", "5");
        execute(
                organisation.databaseName(),
                "SET foreign_key_checks = 0",
                "INSERT INTO idempotency (account_id, idem_key, request_hash, status, created_at) VALUES ('a', 'stuck', 'h', 0, 1), ('a', 'answered', 'h', 202, 1)",
                "INSERT INTO delivery_report (id, kind, by_us, sender, receiver, ref, first_index, last_index, held, reported_at, changed_at, told_at)"
                        + " VALUES ('waiting', 'MISSING', 0, 's', 'r', '7F3KQ', 0, 0, 0, 5, 7, 5), ('copied', 'MISSING', 0, 's', 'r', '7F3KQ', 1, 1, 0, 5, 5, 5)",
                "INSERT INTO quality_notice_telling (id, notice_id, tenant_id, party_id, told_at) VALUES ('waiting', 'n', 't', 'p', 0), ('copied', 'n', 'u', 'q', 9)",
                "UPDATE rm_cursor SET height = 77");

        APPLICATION
                .the(DatabaseProvisioner.class)
                .provision(DatabasePlacement.initial(organisation, DatabaseServers.FIRST));
        TestReadModels.empty(organisation);

        Databases databases = APPLICATION.the(Databases.class);
        assertThat(TestSessions.inTransaction(organisation, Sql.of("SELECT idem_key FROM idempotency")::texts))
                .containsExactly("answered");
        databases.inTransaction(organisation, () -> {
            APPLICATION
                    .the(EventPublisher.class)
                    .publishBlock(77, List.of(new JobEndedEvent("old", "", "", false, "")));
            return true;
        });
        List<StoredEvent> events = APPLICATION.the(EventLog.class).after(organisation, 0, Set.of(), 9);
        assertThat(events)
                .extracting(StoredEvent::type)
                .containsExactly(DeliveryReportChangedEvent.TYPE, QualityNoticeSentEvent.TYPE);
        assertThat(events.getFirst().as(DeliveryReportChangedEvent.class))
                .isEqualTo(new DeliveryReportChangedEvent("waiting", 7));
        assertThat(events.getLast().as(QualityNoticeSentEvent.class))
                .isEqualTo(new QualityNoticeSentEvent("waiting", "n", "t"));
    }

    private void migrate(String set, String historyTable, String version) {
        Flyway.configure()
                .dataSource(login.url(organisation.databaseName()), login.user(), login.password())
                .locations("classpath:db/" + set)
                .table(historyTable)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .target(version)
                .load()
                .migrate();
    }

    private void execute(String database, String... changes) throws SQLException {
        try (Connection connection = DriverManager.getConnection(login.url(database), login.user(), login.password());
                Statement statement = connection.createStatement()) {
            for (String change : changes) {
                statement.execute(change);
            }
        }
    }
}
