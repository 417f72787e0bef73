package com.jitrace.app.organisation.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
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
            application.the(Organisations.class).prepare();
    private final SweepingChore chore = application.the(SweepingChore.class);
    private final long now = application.clock().millis();

    @Test
    void rowsGoWhenTheirTermHasEndedAndRecordedFilesStay() {
        assertThat(dueAt()).isEqualTo(Chore.NEVER);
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
                "movement_import (act, file_hash, content, columns_chosen, submissions, created_by, id, created_at";
        insert(
                file + ")",
                List.of(
                        List.of("sell", "", "", "", "", ACCOUNT, "old", daysAgo(31)),
                        List.of("sell", "", "", "", "", ACCOUNT, "young", daysAgo(20))));
        insert(
                file + ", commit_key)",
                List.of(List.of("sell", "", "", "", "", ACCOUNT, "recorded", daysAgo(900), "sell:1")));
        assertThat(dueAt()).isLessThan(now);

        chore.run(organisation);

        assertThat(texts("SELECT idem_key FROM idempotency")).containsExactly("key0");
        assertThat(texts("SELECT kind FROM notice")).containsExactly("young");
        assertThat(texts("SELECT id FROM movement_import")).containsExactlyInAnyOrder("young", "recorded");
        assertThat(dueAt()).isBetween(daysAgo(-1), daysAgo(-2));
    }

    private long daysAgo(int days) {
        return now - Duration.ofDays(days).toMillis();
    }

    private long dueAt() {
        return databases.of(
                organisation, session -> chore.schedule(organisation).dueAt(session, new Chore.Look(now, false)));
    }

    private List<String> texts(String query) {
        return databases.of(organisation, Sql.of(query)::texts);
    }

    private void insert(String into, List<? extends List<?>> rows) {
        databases.of(organisation, session -> {
            Sql.insert(session, "INSERT INTO " + into, rows, "");
            return true;
        });
    }
}
