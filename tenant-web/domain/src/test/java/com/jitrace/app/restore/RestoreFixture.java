package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.launcher.backup.AccessFile;
import com.jitrace.launcher.backup.AccessFileLine;
import com.jitrace.launcher.backup.AccessFileWriter;
import com.jitrace.launcher.backup.BackupDecryptor;
import com.jitrace.launcher.backup.RecoveryKey;
import com.jitrace.launcher.backup.RestoreMarker;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import com.jitrace.launcher.placement.DatabaseServerList;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Runs the first start after a restore for the test's own organisations, with the launcher's own mark and dump. */
abstract class RestoreFixture {
    static final TestApplication APPLICATION = TestApplication.running();
    final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Restored");
    final SignedInUser admin = brand.person(Role.BRAND_ADMIN);
    final RestoreReviewService restoreReviewService = APPLICATION.the(RestoreReviewService.class);
    final ScanVerdictService scanVerdictService = APPLICATION.the(ScanVerdictService.class);
    final Instant backup = APPLICATION.clock().instant();

    @AfterEach
    void spareOtherTestsTheNotes() throws SQLException {
        run(List.of("DELETE FROM jitracecontrol.restore_gap"));
        scanVerdictService.readRestores();
    }

    void restore(boolean keepKeys, Optional<List<String>> entries, OrganisationId... further) throws SQLException {
        restore(marker(keepKeys, entries, Optional.empty()), Optional.empty(), line -> {}, further);
    }

    RestoreMarker marker(
            boolean keepKeys, Optional<List<String>> entries, Optional<RestoreMarker.AdoptedBlocks> adopted) {
        APPLICATION.clock().move(Duration.ofSeconds(2));
        return new RestoreMarker(backup, APPLICATION.clock().instant(), keepKeys, entries, adopted);
    }

    void restore(RestoreMarker marker, Optional<AccessFile> access, Consumer<String> say, OrganisationId... further)
            throws SQLException {
        try (DatabaseServerList servers = APPLICATION.firstServerAsAdministrator()) {
            marker.store(servers.connection(1));
            if (access.isPresent()) {
                access.get().apply(servers, marker, say);
            }
        }
        APPLICATION
                .the(RestoreFinisher.class)
                .finish(Stream.concat(Stream.of(brand.id()), Stream.of(further)).toList());
    }

    /** Returns it with the accounts and the test's own brand, because the other tests' organisations are not restored. */
    AccessFile writeAccessFile(Path folder) throws IOException, SQLException {
        RecoveryKey key = RecoveryKey.generate();
        try (DatabaseServerList servers = APPLICATION.firstServerAsAdministrator()) {
            Path file = new AccessFileWriter(Duration.ofDays(8))
                    .write(
                            folder,
                            key.publicHalf(),
                            servers,
                            APPLICATION.clock().instant());
            AccessFile whole = AccessFile.read(file, new BackupDecryptor(List.of(key)));
            List<AccessFileLine> lines = new ArrayList<>();
            boolean wanted = true;
            for (AccessFileLine line : whole.lines()) {
                wanted = line.kind().equals("ORGANISATION")
                        ? line.values().contains(brand.id().value())
                        : wanted;
                if (wanted) {
                    lines.add(line);
                }
            }
            return new AccessFile(file, whole.moment(), whole.stopsKnownUntil(), lines);
        }
    }

    /** The statements that put these tables back as they are now. */
    static List<String> dump(String database, String... tables) throws IOException, SQLException {
        List<String> statements = new ArrayList<>(List.of(SqlDump.SESSION, "USE " + database));
        try (Connection connection = APPLICATION.connectAsAdministrator()) {
            connection.setCatalog(database);
            for (String table : tables) {
                statements.add("DROP TABLE " + table);
                SqlDump.write(connection, table, statements::add);
            }
        }
        return statements;
    }

    /** The statements that put the rows of the brand's database back as they are now. */
    List<String> dumpOfRows() throws IOException, SQLException {
        return dump(database(brand.id()), column("SHOW TABLES").toArray(String[]::new)).stream()
                .filter(statement -> !statement.startsWith("CREATE TABLE"))
                .map(statement -> statement.replaceFirst("^DROP TABLE", "DELETE FROM"))
                .toList();
    }

    void recallLot(TestChannel goods) {
        RecallService recallService = APPLICATION.the(RecallService.class);
        RecallService.Asked asked = (RecallService.Asked) asAdmin(() -> recallService.ask(
                recallService.named(TestChannel.LOT, Optional.of(goods.product())),
                new RecallNotice("Glass", "Bring it back")));
        APPLICATION.as(
                brand.anotherPerson(Role.BRAND_ADMIN),
                () -> APPLICATION.the(ApprovalService.class).decide(asked.approvalId(), true));
        APPLICATION.settle();
    }

    static void run(List<String> statements) throws SQLException {
        try (Connection connection = APPLICATION.connectAsAdministrator()) {
            for (String statement : statements) {
                JdbcStatements.execute(connection, statement);
            }
        }
    }

    List<String> column(String query) {
        return TestSessions.inTransaction(brand.id(), Sql.of(query)::texts);
    }

    <T> T asAdmin(Supplier<T> work) {
        return APPLICATION.as(admin, work);
    }

    static String database(OrganisationId of) {
        return "jt" + of.value().substring(0, 24);
    }
}
