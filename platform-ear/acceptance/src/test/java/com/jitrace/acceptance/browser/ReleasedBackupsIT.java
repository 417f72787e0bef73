package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.settings;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Backups;
import com.jitrace.acceptance.Running;
import com.jitrace.launcher.backup.BackupCommands;
import com.jitrace.launcher.backup.RestoreOptions;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The data of each release go through backup and restore; no server is started. {@code RestoreIT} has the start on their tables. */
@Tag("deep-installation")
class ReleasedBackupsIT {
    private final List<String> said = new ArrayList<>();

    @ParameterizedTest
    @MethodSource("com.jitrace.acceptance.browser.Release#all")
    void aBackupOfAReleaseIsMarkedAsRestored(String release) throws Exception {
        Path old = Release.named(release).unpack();
        Path home = Running.newHome("new");
        String file = Running.newHome("file").resolve("backup.tar.gz.gpg").toString();
        DataFolder.delete(old.resolve("chain/state"));

        assertThat(BackupCommands.backup(settings(old), Optional.of(Path.of(file)), true, said::add))
                .as("%s", said)
                .isZero();
        assertThat(BackupCommands.restore(
                        settings(home),
                        Path.of(file),
                        new RestoreOptions(false, Optional.empty(), List.of(Backups.takeRecoveryKey(old))),
                        said::add))
                .as("%s", said)
                .isZero();
        assertThat(BackupCommands.markRestored(
                        settings(home),
                        "2020-01-01T00:00:00Z",
                        new RestoreOptions(true, Optional.of(old.toString()), List.of()),
                        said::add))
                .as("%s", said)
                .isZero();

        try (DataFolder folder = DataFolder.open(home, said::add);
                RunningDatabase database = EmbeddedDatabase.start(folder);
                Connection control = DatabaseAdminAccess.to(database).connect()) {
            assertThat(JdbcStatements.texts(control, "SELECT kind FROM jitracecontrol.pending_restore ORDER BY id"))
                    .startsWith("restored", "backup", "suspend", "restored", "backup", "compared");
            assertThat(
                            JdbcStatements.texts(
                                    control,
                                    "SELECT password_hash FROM jitracecontrol.account WHERE disabled_at = 0 AND roles LIKE '%BRAND_ADMIN%'"))
                    .as("without an access file")
                    .containsOnly("");
        }
    }
}
