package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.ExternalDatabase;
import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.process.ShellCommands;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets the next start treat data like a restored backup, after they were put back by other means. */
record MarkDataRestoredCommand(LauncherSettings settings, RestoreOptions options, Consumer<String> say) {
    void mark(String time) throws IOException, SQLException {
        Instant backup = moment(time);
        if (Files.notExists(settings.home().resolve("chain/genesis.json"))) {
            throw new StartFailedException(settings.home() + " has no chain: put the data back first (JITRACE_HOME)");
        }
        try (DataFolder folder = DataFolder.open(settings.home(), say);
                RunningDatabase database = settings.database() instanceof External external
                        ? ExternalDatabase.check(external, folder, say)
                        : EmbeddedDatabase.start(folder);
                DatabaseServerList servers = new DatabaseServerList(
                        DatabaseAdminAccess.to(database), AdditionalDatabaseServer.all(settings, folder.tmp()))) {
            AccessFileRestorer accessFileRestorer = new AccessFileRestorer(settings, options, say);
            Optional<AccessFile> access = accessFileRestorer.find(servers, List.of());
            RestoreMarker mark = RestoreMarker.of(
                    settings,
                    options,
                    backup,
                    InstalledDatabaseState.at(database).height(),
                    say);
            mark.store(servers.connection(External.FIRST));
            accessFileRestorer.restore(servers, mark, access);
            Files.deleteIfExists(settings.home().resolve(BackupRotation.BASIS_FILE));
            mark.tell(say);
            // the old keys may have signed blocks that the copy lacks, whether or not those blocks have survived
            say.accept("Before the start, run:\n  "
                    + ShellCommands.jar(settings.application().chainJar(), "renew", settings.home()));
        }
    }

    private static Instant moment(String time) {
        try {
            return Instant.parse(time);
        } catch (DateTimeParseException e) {
            throw new StartFailedException("Write the time of the copy like 2026-03-01T02:00:00Z, not " + time, e);
        }
    }
}
