package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.launcher.backup.RestoreMarker;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Runs the first start after a restore for the test's own organisations, with the launcher's own mark and dump. */
abstract class RestoreFixture {
    static final TestApplication APPLICATION = TestApplication.running();
    final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Restored");
    final SignedInUser admin = brand.person(Role.BRAND_ADMIN);
    final Databases databases = APPLICATION.the(Databases.class);
    final RestoreReviewService restoreReviewService = APPLICATION.the(RestoreReviewService.class);
    final ScanVerdictService scanVerdictService = APPLICATION.the(ScanVerdictService.class);
    final Instant backup = APPLICATION.clock().instant();

    @AfterEach
    void spareOtherTestsTheNotes() throws SQLException {
        run(List.of("DELETE FROM jitracecontrol.restore_gap"));
        scanVerdictService.readRestores();
    }

    void restore(boolean keepKeys, Optional<List<String>> entries, OrganisationId... further) throws SQLException {
        APPLICATION.clock().move(Duration.ofSeconds(2));
        try (Connection control = APPLICATION.connectAsAdministrator()) {
            new RestoreMarker(backup, APPLICATION.clock().instant(), keepKeys, entries, Optional.empty())
                    .store(control);
        }
        APPLICATION
                .the(RestoreFinisher.class)
                .finish(Stream.concat(Stream.of(brand.id()), Stream.of(further)).toList());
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

    static void run(List<String> statements) throws SQLException {
        try (Connection connection = APPLICATION.connectAsAdministrator()) {
            for (String statement : statements) {
                JdbcStatements.execute(connection, statement);
            }
        }
    }

    List<String> column(String query) {
        return databases.of(brand.id(), Sql.of(query)::texts);
    }

    <T> T asAdmin(Supplier<T> work) {
        return APPLICATION.as(admin, work);
    }

    static String database(OrganisationId of) {
        return "jt" + of.value().substring(0, 24);
    }
}
