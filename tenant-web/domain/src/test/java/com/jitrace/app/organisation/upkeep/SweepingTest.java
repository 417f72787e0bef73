package com.jitrace.app.organisation.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class SweepingTest {
    private static final String ACCOUNT = "a".repeat(32);

    private final TestApplication application = TestApplication.running();
    private final Databases databases = application.the(Databases.class);
    private final OrganisationId organisation =
            application.the(OrganisationDirectory.class).prepare();
    private final RetentionTask retentionTask = application.the(RetentionTask.class);
    private final long now = application.clock().millis();

    @Test
    void rowsGoWhenTheirTermHasEndedAndRecordedFilesStay() {
        assertThat(dueAt()).isEqualTo(ScheduledTask.NEVER);
        insert(
                "idempotency (account_id, idem_key, request_hash, created_at)",
                IntStream.range(0, 1_201)
                        .mapToObj(i -> List.of(ACCOUNT, "key" + i, "", daysAgo(i == 0 ? 6 : 8)))
                        .toList());
        insert(
                "notice (account_id, kind, argument, link, told_at)",
                List.of(
                        List.of(ACCOUNT, "old", "", "", daysAgo(366)),
                        List.of(ACCOUNT, "young", "", "", daysAgo(300))));
        String file =
                "file_import (kind, options, file_hash, content, columns_chosen, submissions, created_by, id, created_at";
        insert(
                file + ")",
                List.of(
                        List.of("movements", "{}", "", "", "", "", ACCOUNT, "old", daysAgo(31)),
                        List.of("movements", "{}", "", "", "", "", ACCOUNT, "young", daysAgo(20))));
        insert(
                file + ", commit_key)",
                List.of(List.of("movements", "{}", "", "", "", "", ACCOUNT, "recorded", daysAgo(900), "sell:1")));
        assertThat(dueAt()).isLessThan(now);

        retentionTask.run(organisation);

        assertThat(texts("SELECT idem_key FROM idempotency")).containsExactly("key0");
        assertThat(texts("SELECT kind FROM notice")).containsExactly("young");
        assertThat(texts("SELECT id FROM file_import WHERE kind = 'movements'"))
                .containsExactlyInAnyOrder("young", "recorded");
        assertThat(dueAt()).isBetween(daysAgo(-1), daysAgo(-2));
    }

    @Test
    void oldJobsLinksAndAttemptsGoAndTheJobOfARecordedFileStays() {
        insert(
                "job (kind, subject, parameters, created_by, created_by_name, created_at, state, id, ended_at)",
                List.of(
                        List.of("", "", "", ACCOUNT, "", 1, "DONE", "old", daysAgo(366)),
                        List.of("", "", "", ACCOUNT, "", 1, "DONE", "young", daysAgo(364)),
                        List.of("", "", "", ACCOUNT, "", 1, "DONE", "ofFile", daysAgo(900)),
                        List.of("", "", "", ACCOUNT, "", 1, "WAITING", "waiting", 0)));
        insert(
                "file_import (id, kind, options, columns_chosen, file_hash, content, submissions, created_by, created_at, commit_key, job_id)",
                List.of(List.of("file", "part.records", "{}", "", "", "", "", ACCOUNT, 1, "key", "ofFile")));
        insert(
                "secret_link (purpose, subject, created_at, hash, expires_at)",
                List.of(
                        List.of("CODE_DOWNLOAD", "", 1, "old", daysAgo(31)),
                        List.of("CODE_DOWNLOAD", "", 1, "young", daysAgo(29))));
        insert(
                "refused_attempt (party, first_index, last_index, act, place, holder, ref, attempted_at)",
                List.of(
                        List.of("", 0, 0, "sell", "", "", "old", daysAgo(401)),
                        List.of("", 0, 0, "sell", "", "", "young", daysAgo(399))));

        retentionTask.run(organisation);

        assertThat(texts("SELECT id FROM job")).containsExactlyInAnyOrder("young", "ofFile", "waiting");
        assertThat(texts("SELECT hash FROM secret_link")).containsExactly("young");
        assertThat(texts("SELECT ref FROM refused_attempt")).containsExactly("young");
        assertThat(dueAt()).isGreaterThan(now);
    }

    @Test
    void expiredLinksAndKeysLeaveTheControlDatabaseUnlessTheyAreStillNeeded() {
        TestOrganisation brand = TestOrganisation.brand(application, "Swept");
        String account = brand.person(Role.BRAND_ADMIN).accountId();
        String staffed = brand.id().value();
        String empty = application
                .the(OrganisationDirectory.class)
                .registerNewPartner("Never came in")
                .orElseThrow()
                .id()
                .value();
        List<List<Object>> secrets =
                List.of(List.of(account, 1, "old", daysAgo(366)), List.of(account, 1, "young", daysAgo(364)));
        TestSessions.inControlTransaction(session -> {
            for (List<Object> secret : secrets) {
                Sql.of("INSERT INTO api_key (label, account_id, created_at, hash, expires_at) VALUES ('', ?)", secret)
                        .execute(session);
            }
            Sql.insert(
                    session,
                    "INSERT INTO secret_link (account_id, subject, created_at, hash, purpose, expires_at)",
                    List.of(
                            List.of(account, "", 1, "old", "PASSWORD", daysAgo(31)),
                            List.of(account, "", 1, "young", "PASSWORD", daysAgo(29)),
                            List.of(account, "deleted", 1, "orphan", "APPLICATION", daysAgo(-1))),
                    "");
            Sql.insert(
                    session,
                    "INSERT INTO invitation (login, display_name, created_by, created_at, id, organisation_id, roles, expires_at)",
                    List.of(
                            List.of("swept", "", account, 1, "old", staffed, "BRAND_USER", daysAgo(366)),
                            List.of("swept", "", account, 1, "young", staffed, "BRAND_USER", daysAgo(364)),
                            List.of("swept", "", account, 1, "operator", staffed, "OPERATOR", daysAgo(366)),
                            List.of("swept", "", account, 1, "first", empty, "DISTRIBUTOR", daysAgo(366))),
                    "");
            Sql.of("UPDATE invitation SET address = 'guest@home.example' WHERE created_by = ?", account)
                    .execute(session);
            return true;
        });

        application.the(ControlDatabaseSweeper.class).sweepIfDue();

        assertThat(inControl("SELECT hash FROM api_key WHERE account_id = ?", account))
                .containsExactly("young");
        assertThat(inControl("SELECT hash FROM secret_link WHERE account_id = ?", account))
                .containsExactly("young");
        assertThat(inControl("SELECT id FROM invitation WHERE created_by = ?", account))
                .containsExactlyInAnyOrder("young", "operator", "first");
        assertThat(inControl("SELECT address FROM invitation WHERE created_by = ?", account))
                .containsOnly("");
    }

    private List<String> inControl(String query, String account) {
        return TestSessions.inControlTransaction(Sql.of(query, account)::texts);
    }

    private long daysAgo(int days) {
        return now - Duration.ofDays(days).toMillis();
    }

    private long dueAt() {
        return databases.inTransaction(
                organisation, () -> retentionTask.schedule(organisation).dueAt(new ScheduledTask.Look(now, false)));
    }

    private List<String> texts(String query) {
        return TestSessions.inTransaction(organisation, Sql.of(query)::texts);
    }

    private void insert(String into, List<? extends List<?>> rows) {
        TestSessions.inTransaction(organisation, session -> {
            Sql.insert(session, "INSERT INTO " + into, rows, "");
            return true;
        });
    }
}
