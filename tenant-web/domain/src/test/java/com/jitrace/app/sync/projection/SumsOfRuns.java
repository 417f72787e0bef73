package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.hibernate.Session;

/** Compares the sums that the projection kept with those that their migration makes from runs and events, so each checks the other. */
final class SumsOfRuns {
    private static final String SUMS =
            "SELECT CONCAT_WS(' ', ref, custodian, addressee, place, status, product_id, items) FROM rm_holding"
                    + " UNION ALL SELECT CONCAT_WS(' ', ref, addressee, SUM(open_items)) FROM rm_shipment WHERE open_items > 0"
                    + " GROUP BY ref, addressee";

    private SumsOfRuns() {}

    static void agree(OrganisationId organisation) throws IOException {
        String migration;
        try (InputStream file =
                Objects.requireNonNull(SumsOfRuns.class.getResourceAsStream("/db/readmodel/V4__sums_of_goods.sql"))) {
            migration = new String(file.readAllBytes(), StandardCharsets.UTF_8).replaceAll("--.*", "");
        }
        List<String> kept = TestSessions.inTransaction(organisation, Sql.of(SUMS)::texts);
        List<String> made = TestSessions.inTransaction(organisation, session -> {
            giveEachRunARow(session);
            Arrays.stream(migration.strip().split(";"))
                    .filter(step -> !step.contains("rm_sale"))
                    .map(step -> step.replaceFirst("(?s)CREATE TABLE (\\w+).*", "DELETE FROM $1"))
                    .forEach(step -> Sql.of(step).execute(session));
            return Sql.of(SUMS).texts(session);
        });
        assertThat(kept).containsExactlyInAnyOrderElementsOf(made);
    }

    /** The migration is older than the rows that mix stock and sold items. */
    private static void giveEachRunARow(Session session) {
        List<ItemRun> runs =
                TestApplication.running().the(ItemRunRepository.class).where(Sql.of("TRUE"));
        Sql.of("DELETE FROM rm_run").execute(session);
        runs.stream()
                .map(ItemRun::columns)
                .forEach(row -> Sql.of(
                                "INSERT INTO rm_run (" + String.join(", ", row.keySet()) + ") VALUES (?)", row.values())
                        .execute(session));
    }
}
