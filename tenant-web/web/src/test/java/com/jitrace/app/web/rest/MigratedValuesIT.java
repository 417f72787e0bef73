package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.TestBrand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Migrations of stored values that the data folders of the releases do not contain. */
class MigratedValuesIT {

    private static final TestBrand BRAND = TestBrand.fresh("Migrated");
    private static final Path MIGRATIONS = Path.of("../../sql/src/main/resources/db/organisation");

    @Test
    void answersAboutColumnsAreKept() throws IOException {
        List<String> stored = List.of("code=0;lot=-1;=3;!ACCEPT!0=-1;!SKIP_ROWS!3=-1", "!ACCEPT!12=-1", "lot=-1;=3");
        for (int at = 0; at < stored.size(); at++) {
            execute(Sql.of(
                    "INSERT INTO file_layout (layout, columns_chosen, used_at) VALUES (?)",
                    List.of("layout-" + at, stored.get(at), Long.MAX_VALUE)));
        }

        migrate("V174__answers_about_columns.sql");

        assertThat(texts("SELECT columns_chosen FROM file_layout ORDER BY layout"))
                .map(ColumnChoices::parse)
                .containsExactly(
                        new ColumnChoices(
                                Map.of("code", 0, "lot", -1),
                                Set.of(3),
                                Map.of(0, ColumnChoices.Answer.ACCEPT, 3, ColumnChoices.Answer.SKIP_ROWS)),
                        new ColumnChoices(Map.of(), Set.of(), Map.of(12, ColumnChoices.Answer.ACCEPT)),
                        new ColumnChoices(Map.of("lot", -1), Set.of(3)));
    }

    @Test
    void theCertificatesOfEarlierRecordsAreListedAndCanBeWithdrawn() throws IOException {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        foundry.enter("M-1,炉7,12,old.pdf", "M-2,炉7,12,old.pdf", "M-3,,12,old.pdf", "M-4,H8,12,");
        List<String> ids = texts("SELECT id FROM attachment ORDER BY id");
        execute(Sql.of("DELETE FROM attachment"));

        execute(Sql.of(
                statementWith("INSERT", Files.readString(MIGRATIONS.resolve("V285__certificates_of_records.sql")))
                        .replaceAll("--.*", "")));

        assertThat(texts("SELECT id FROM attachment ORDER BY id")).hasSize(2).isEqualTo(ids);
        BRAND.admin.send("DELETE", "attachments/" + ids.getFirst()).expect(204);
    }

    @Test
    void notificationsLeadToThePresentPages() throws IOException {
        for (String page : List.of("approvals.xhtml", "tiers.xhtml?id=7", "catalogue.xhtml", "jobs.xhtml")) {
            execute(Sql.of(
                    "INSERT INTO notice (account_id, kind, argument, link, told_at) VALUES ('', 'migrated', '', ?, ?)",
                    "/console/" + page,
                    TestApplication.running().clock().millis()));
        }

        migrate("V176__links_of_notifications.sql");

        assertThat(texts("SELECT link FROM notice WHERE kind = 'migrated' ORDER BY id"))
                .containsExactly(
                        "/console/tasks.xhtml",
                        "/console/partners.xhtml?id=7",
                        "/console/products.xhtml",
                        "/console/jobs.xhtml");
    }

    @Test
    void theLinksOfAnApplicantAndOfAMailAddressAreKept() throws IOException {
        SignedInUser person = BRAND.organisation.person(Role.BRAND_USER);
        long now = TestApplication.running().clock().millis();
        String script = Files.readString(MIGRATIONS.resolveSibling("control/V100__secret_links.sql"));
        // the old columns are gone, so a row with them stands in for each table
        String ofApplications = statementWith("'APPLICATION'", script)
                .replace(
                        "FROM application",
                        "FROM (SELECT '%s' AS key_hash, 'applied' AS id, %d AS created_at) old"
                                .formatted(SecretTokens.sha256("key"), now));
        String ofMailboxes = statementWith("'MAIL_ADDRESS'", script)
                .replace(
                        "FROM mailbox",
                        "FROM (SELECT '%s' AS token_hash, '%s' AS account_id, %d AS token_until)"
                                .formatted(SecretTokens.sha256("code"), person.accountId(), now + 60_000));
        SecretLinkService links = TestApplication.running().the(SecretLinkService.class);

        TestSessions.inControlTransaction(session -> {
            Sql.of(ofApplications).execute(session);
            Sql.of(ofMailboxes).execute(session);

            assertThat(links.listOpen(SecretLinkPurpose.APPLICATION, List.of("applied")))
                    .extracting(SecretLink::hash)
                    .containsExactly(SecretTokens.sha256("key"));
            assertThat(links.listOpen(SecretLinkPurpose.MAIL_ADDRESS, List.of(person.accountId())))
                    .extracting(SecretLink::hash)
                    .containsExactly(SecretTokens.sha256("code"));
            return true;
        });
    }

    private static String statementWith(String text, String script) {
        return Stream.of(script.split(";\n"))
                .filter(one -> one.contains(text))
                .findFirst()
                .orElseThrow();
    }

    private static void migrate(String file) throws IOException {
        List<String> statements =
                List.of(Files.readString(MIGRATIONS.resolve(file)).split(";\n"));
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            session.doWork(connection -> {
                try (Statement statement = connection.createStatement()) {
                    for (String one : statements) {
                        statement.execute(one);
                    }
                }
            });
            return true;
        });
    }

    private static void execute(Sql change) {
        TestSessions.inTransaction(BRAND.organisation.id(), change::update);
    }

    private static List<String> texts(String query) {
        return TestSessions.inTransaction(BRAND.organisation.id(), Sql.of(query)::texts);
    }
}
