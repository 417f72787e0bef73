package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.ExternalDatabase;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.home.ScratchFolder;
import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.placement.CrossServerDatabaseSnapshot;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/**
 * Writes a backup of one moment, while the product may run. The moment is that of the databases' snapshot. The chain is cut at the highest block that
 * the snapshot has seen: all records in these blocks were in the database before, and what it had sent but not seen certified waits in its outbox
 * and is sent again after a restore.
 */
final class BackupWriter {
    private final LauncherSettings settings;
    private final boolean keys;
    private final Consumer<String> say;

    BackupWriter(LauncherSettings settings, boolean keys, Consumer<String> say) {
        this.settings = settings;
        this.keys = keys;
        this.say = say;
    }

    static void requireChain(Path home) {
        if (Files.notExists(home.resolve("chain/genesis.json"))) {
            throw new StartFailedException(
                    "There is nothing to back up in " + home + ": it has no chain (JITRACE_HOME)");
        }
    }

    void into(Path file) throws IOException, SQLException {
        Path home = settings.home();
        requireChain(home);
        if (DataFolder.inUse(home)) {
            ofRunning(file);
            return;
        }
        try (DataFolder folder = DataFolder.open(home, say);
                RunningDatabase database = settings.database() instanceof External external
                        ? ExternalDatabase.check(external, folder, say)
                        : EmbeddedDatabase.start(folder)) {
            write(file, DatabaseAdminAccess.to(database), folder.tmp());
        }
    }

    /** For the launcher itself too, which must not ask whether the folder is in use: closing the lock's file would end its own lock. */
    void ofRunning(Path file) throws IOException, SQLException {
        try (ScratchFolder scratch = ScratchFolder.create()) {
            write(file, DatabaseAdminAccess.ofRunning(settings, scratch.path()), scratch.path());
        }
    }

    private void write(Path file, DatabaseAdminAccess access, Path tmp) throws IOException, SQLException {
        DatabaseServerList servers = new DatabaseServerList(access, AdditionalDatabaseServer.all(settings, tmp));
        CrossServerDatabaseSnapshot.read(servers, say, snapshot -> writeSnapshot(file, access, snapshot));
    }

    private void writeSnapshot(Path file, DatabaseAdminAccess access, CrossServerDatabaseSnapshot snapshot)
            throws IOException, SQLException {
        Instant moment = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        if (snapshot.parts().get(0).databases().isEmpty()) {
            throw new StartFailedException("There is nothing to back up at " + access.url()
                    + ": it has no databases of JiTrace (JITRACE_DB_URL)");
        }
        long height = snapshot.height();
        ChainBackupPart chain = ChainBackupPart.upTo(height, settings);
        RecoveryKeyStore recoveryKeys = new RecoveryKeyStore(settings.home());
        RecoveryPublicKey recoveryKey = recoveryKeys.current();
        try (BackupFile backup =
                BackupFile.create(file, recoveryKey, BackupFolder.reserveBytes(file, settings.home()))) {
            backup.put(BackupManifest.NAME, new BackupManifest(moment, height, keys).text());
            new BackedUpDataFiles(settings, keys).write(backup);
            chain.write(backup);
            for (CrossServerDatabaseSnapshot.Part part : snapshot.parts()) {
                new DatabaseDump(part, backup).write();
            }
            backup.finish();
        }
        SecretFiles.replacePrivate(
                settings.home().resolve("run/last-backup"), moment.toString().getBytes(StandardCharsets.UTF_8));
        say.accept(
                "Backup of " + moment + ", block " + height + ": " + file + " (" + (Files.size(file) >> 10) + " KB)");
        say.accept("It is encrypted to the recovery key " + recoveryKey.id() + ".");
        if (!recoveryKeys.isConfirmed()) {
            say.accept("WARNING: " + RecoveryKeyCommand.TAKE_IT + ".");
        }
        if (!keys) {
            say.accept("It holds no key-encryption key: keep " + settings.keyFile() + " elsewhere.");
        }
    }
}
