package com.jitrace.app.organisation.tenancy;

import static org.apache.commons.codec.digest.DigestUtils.sha256Hex;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.storage.StoredFileKind;
import com.jitrace.app.organisation.storage.StoredFileRepository;
import com.jitrace.app.testing.TestApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bytes of seven tables move into one store, although the migrations are interrupted after each statement. */
@Tag("mysql")
class UpgradeToStoredFilesTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Path MIGRATIONS = Path.of("../../sql/src/main/resources/db/organisation");
    private static final int PART = StoredFileRepository.PART_BYTES;
    private static final byte[] VIDEO = bytes(PART + 1);
    private static final byte[] PICTURE = bytes(PART + 2);
    private static final byte[] THUMBNAIL = bytes(300);
    private static final byte[] PHOTO = bytes(400);
    private static final byte[] BUNDLE = bytes(2 * PART);
    private static final byte[] ROUTE_FILE = bytes(3 * PART + 5);

    private final DatabaseAdminLogin login =
            APPLICATION.the(DatabaseServers.class).login(DatabaseServers.FIRST);
    private final OrganisationId organisation = OrganisationId.random(new SecureRandom());
    private final Databases databases = APPLICATION.the(Databases.class);
    private final StoredFileRepository files = APPLICATION.the(StoredFileRepository.class);

    @Test
    void eachOwnerKeepsItsBytesUntilItIsErased() throws SQLException, IOException {
        try (Connection server = connect("")) {
            execute(server, "CREATE DATABASE " + organisation.databaseName());
        }
        migrateTo("321");
        try (Connection database = connect(organisation.databaseName())) {
            fillOldTables(database);
        }
        interruptAfterEachStatement("V323__stored_files.sql");
        migrateTo("323");
        interruptAfterEachStatement("V324__bytes_only_in_stored_files.sql");
        APPLICATION
                .the(DatabaseProvisioner.class)
                .provision(DatabasePlacement.initial(organisation, DatabaseServers.FIRST));
        TestReadModels.empty(organisation);

        assertThat(find(StoredFileKind.MEDIA_FILE, sha256Hex(VIDEO))).contains(VIDEO);
        assertThat(find(StoredFileKind.PICTURE, sha256Hex(PICTURE))).contains(PICTURE);
        assertThat(find(StoredFileKind.THUMBNAIL, sha256Hex(PICTURE))).contains(THUMBNAIL);
        assertThat(find(StoredFileKind.REPORT_PHOTO, "report")).contains(PHOTO);
        assertThat(find(StoredFileKind.REPORT_VERDICT, "report")).contains(BUNDLE);
        assertThat(find(StoredFileKind.REPORT_VERDICT, "too large")).isEmpty();
        assertThat(find(StoredFileKind.ROUTE_FILE, "route")).contains(ROUTE_FILE);
        databases.inTransaction(organisation, () -> {
            assertThat(files.readPart(sha256Hex(ROUTE_FILE), 3).orElseThrow()).hasSize(5);
            files.release(StoredFileKind.REPORT_PHOTO, List.of("report"));
            files.release(StoredFileKind.REPORT_VERDICT, List.of("report"));
            assertThat(files.read(sha256Hex(BUNDLE))).isEmpty();
            return true;
        });
        assertThat(find(StoredFileKind.CASE_PHOTO, "7")).contains(PHOTO);
    }

    /** The report has the same photo twice, and shares it with a case. */
    private static void fillOldTables(Connection database) throws SQLException {
        execute(database, "SET foreign_key_checks = 0");
        execute(
                database,
                "INSERT INTO media_file (hash, media_type, bytes, added_by, added_at) VALUES (?, 'video/mp4', ?, '', 0)",
                sha256Hex(VIDEO),
                VIDEO.length);
        execute(
                database,
                "INSERT INTO media_part VALUES (?, 0, ?), (?, 1, ?)",
                sha256Hex(VIDEO),
                Arrays.copyOf(VIDEO, PART),
                sha256Hex(VIDEO),
                Arrays.copyOfRange(VIDEO, PART, VIDEO.length));
        execute(database, "INSERT INTO picture VALUES (?, 1, 1, ?, '', 0)", sha256Hex(PICTURE), PICTURE);
        execute(database, "INSERT INTO picture_small VALUES (?, ?)", sha256Hex(PICTURE), THUMBNAIL);
        execute(database, "INSERT INTO case_photo VALUES (7, ?, ?, 0)", sha256Hex(PHOTO), PHOTO);
        for (int id : List.of(1, 2)) {
            execute(database, "INSERT INTO report_photo VALUES (?, 'report', ?, ?)", id, sha256Hex(PHOTO), PHOTO);
        }
        for (String id : List.of("report", "too large")) {
            execute(database, "INSERT IGNORE INTO problem_report (id) VALUES (?)", id);
        }
        execute(
                database,
                "INSERT INTO report_answer VALUES ('report', 'en', '{}', ?), ('too large', 'en', '{}', '')",
                BUNDLE);
        execute(database, "INSERT INTO route_file VALUES ('route', 'sales.csv', 1, ?)", ROUTE_FILE);
    }

    /** Flyway records a migration only at its end, so each attempt begins at the first statement. */
    private void interruptAfterEachStatement(String migration) throws SQLException, IOException {
        List<String> statements =
                List.of(Files.readString(MIGRATIONS.resolve(migration)).split(";\n"));
        for (int done = 1; done <= statements.size(); done++) {
            try (Connection database = connect(organisation.databaseName());
                    Statement statement = database.createStatement()) {
                for (String text : statements.subList(0, done)) {
                    statement.execute(text);
                }
            }
        }
    }

    private Optional<byte[]> find(StoredFileKind kind, String ownerId) {
        return databases.inTransaction(organisation, () -> files.find(kind, ownerId));
    }

    private void migrateTo(String version) {
        Flyway.configure()
                .dataSource(login.url(organisation.databaseName()), login.user(), login.password())
                .locations("classpath:db/organisation")
                .target(version)
                .load()
                .migrate();
    }

    private Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(login.url(database), login.user(), login.password());
    }

    private static void execute(Connection connection, String text, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(text)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.execute();
        }
    }

    private static byte[] bytes(int length) {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);
        return content;
    }
}
