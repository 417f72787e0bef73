package com.jitrace.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.placement.CrossServerDatabaseSnapshot;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The databases of a backup of two real servers, restored onto two and onto one. */
class DatabaseBackupIT {
    private static final String ID = "a".repeat(32);
    private static final String DATABASE = "jt" + "a".repeat(24);
    private static final String CONTENT = "SELECT SHA2(content, 256) FROM " + DATABASE + ".media ORDER BY id";
    private static final String PLACEMENT = "SELECT server FROM jitracecontrol.placement";

    private final RecoveryKey key = RecoveryKey.generate();
    private final List<String> said = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void anOrganisationReturnsToItsServerOrElseToTheFirst() throws IOException, SQLException {
        try (DataFolder one = DataFolder.open(folder.resolve("1"), said::add);
                DataFolder two = DataFolder.open(folder.resolve("2"), said::add);
                RunningDatabase first = EmbeddedDatabase.start(one);
                RunningDatabase second = EmbeddedDatabase.start(two);
                DatabaseServerList alone = new DatabaseServerList(DatabaseAdminAccess.to(first), List.of());
                DatabaseServerList both = new DatabaseServerList(
                        DatabaseAdminAccess.to(first),
                        AdditionalDatabaseServer.all(
                                LauncherSettings.from(
                                        name -> second.environment(2).getOrDefault(name, "")),
                                folder))) {
            DatabaseRestore ontoBoth = DatabaseRestore.onto(both);
            install(both);
            List<String> content = JdbcStatements.texts(both.connection(2), CONTENT);
            assertThatThrownBy(() -> backUp(alone, both)).hasMessageContaining("JITRACE_DB_2_URL");
            backUp(both, alone);
            assertThat(said).containsOnlyOnce("A table was created or changed during the backup");
            JdbcStatements.execute(both.connection(1), "DROP DATABASE jitracecontrol");
            assertThatThrownBy(() -> DatabaseRestore.onto(both))
                    .hasMessageContaining("choose an empty server (JITRACE_DB_2_URL)");
            JdbcStatements.execute(both.connection(2), "DROP DATABASE " + DATABASE);

            restore(ontoBoth);
            assertThat(JdbcStatements.texts(both.connection(2), CONTENT)).isEqualTo(content);
            assertThat(JdbcStatements.texts(both.connection(1), PLACEMENT)).containsExactly("2");
            ontoBoth.undo(new IOException());
            assertThat(InstalledDatabaseState.databasesOn(both.connection(2))).isEmpty();

            restore(DatabaseRestore.onto(alone));
            assertThat(JdbcStatements.texts(alone.connection(1), CONTENT)).isEqualTo(content);
            assertThat(JdbcStatements.texts(alone.connection(1), PLACEMENT)).containsExactly("1");
            assertThat(said).anyMatch(line -> line.contains("no database server 2"));
        }
    }

    /** The organisation's table is larger than one file of the dump. */
    private static void install(DatabaseServerList servers) throws IOException, SQLException {
        Path migration = Path.of(
                System.getProperty("jitrace.root", "../.."),
                "sql/src/main/resources/db/control/V16__servers_of_organisations.sql");
        run(servers.connection(1), """
                CREATE DATABASE jitracecontrol;
                USE jitracecontrol;
                CREATE TABLE organisation SELECT '%s' AS id, 'Acme' AS name;
                %s
                UPDATE placement SET server = 2""".formatted(ID, Files.readString(migration)));
        run(servers.connection(2), """
                CREATE DATABASE %1$s;
                USE %1$s;
                CREATE TABLE rm_cursor SELECT 7 AS height;
                CREATE TABLE media (id INT PRIMARY KEY, content MEDIUMBLOB);
                INSERT INTO media SELECT seq, REPEAT(UNHEX(MD5(seq)), 50000) FROM seq_1_to_5""".formatted(DATABASE));
    }

    private static void run(Connection connection, String script) throws SQLException {
        for (String statement : script.split(";\n", -1)) {
            JdbcStatements.execute(connection, statement);
        }
    }

    /** The other connections create a table after the first snapshot. */
    private void backUp(DatabaseServerList servers, DatabaseServerList other) throws IOException, SQLException {
        CrossServerDatabaseSnapshot.read(servers, said::add, snapshot -> {
            JdbcStatements.execute(
                    other.connection(1), "CREATE TABLE IF NOT EXISTS jitracecontrol.young SELECT 1 AS id");
            write(snapshot);
        });
    }

    private void write(CrossServerDatabaseSnapshot snapshot) throws IOException, SQLException {
        try (BackupFile backup = BackupFile.create(folder.resolve("backup.tar.gz"), key.publicHalf(), 0)) {
            assertThat(snapshot.height()).isEqualTo(7);
            for (CrossServerDatabaseSnapshot.Part part : snapshot.parts()) {
                new DatabaseDump(part, backup).write();
            }
            backup.finish();
        }
    }

    private void restore(DatabaseRestore restore) throws IOException, SQLException {
        try (TarArchiveInputStream in = new TarArchiveInputStream(
                new GZIPInputStream(new BackupDecryptor(List.of(key)).open(folder.resolve("backup.tar.gz"))))) {
            for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                restore.run(entry.getName(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        restore.finish(said::add);
    }
}
