package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.home.ScratchFolder;
import com.jitrace.launcher.settings.BackupSchedule;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The commands around backups: 0 when done, 1 when refused or failed, with one sentence that says why. */
public final class BackupCommands {
    private static final int REFUSED = 1;
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("'jitrace-'yyyyMMdd-HHmmss'.tar.gz.gpg'")
            .withZone(ZoneOffset.UTC);

    private BackupCommands() {}

    private interface Work {
        void run() throws IOException, SQLException;
    }

    /** @param place a file, a folder for a file with the time in its name, or nothing for the backup folder */
    public static int backup(LauncherSettings settings, Optional<Path> place, boolean keys, Consumer<String> say) {
        return done("The backup failed: ", say, () -> {
            Path file = place.isEmpty()
                    ? claimedFolder(settings).path()
                    : place.get().toAbsolutePath().normalize();
            if (Files.isDirectory(file)) {
                file = file.resolve(NAME.format(Instant.now()));
            } else if (!file.toString().matches(".*\\.(gpg|tar\\.gz)")) {
                throw new StartFailedException(file + " is no folder, and a backup's name ends with .tar.gz.gpg");
            }
            new BackupWriter(settings, keys, say).into(file);
        });
    }

    private static BackupFolder claimedFolder(LauncherSettings settings) throws IOException {
        BackupWriter.requireChain(settings.home());
        BackupFolder folder = new BackupFolder(
                settings.backups()
                        .orElseThrow(() -> new StartFailedException(
                                "The demo has no backup folder: name one (JITRACE_BACKUP_FOLDER)")),
                settings.home());
        Files.createDirectories(settings.home().resolve("run"));
        folder.claim();
        return folder;
    }

    /** Makes the scheduled backups beside a full server, which has no launcher, until the process is stopped. */
    public static int schedule(LauncherSettings settings, Consumer<String> say) {
        return done("The backups cannot be scheduled: ", say, () -> runSchedule(settings, say));
    }

    private static void runSchedule(LauncherSettings settings, Consumer<String> say) throws IOException {
        if (DataFolder.inUse(settings.home())) {
            throw new StartFailedException(
                    "The launcher runs in " + settings.home() + ", and makes the scheduled backups itself");
        }
        BackupSchedule schedule = claimedFolder(settings).schedule();
        Files.createDirectories(settings.home().resolve("tmp"));
        ScratchFolder scratch = ScratchFolder.create();
        ScheduledBackups backups = ScheduledBackups.start(
                settings,
                schedule,
                DatabaseAdminAccess.ofRunning(settings, scratch.path()),
                AdditionalDatabaseServer.all(settings, scratch.path()),
                say);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            backups.close();
            scratch.close();
        }));
        new CompletableFuture<Void>().join();
    }

    /** @param backup the file that {@link #backup} wrote, or a folder for its newest backup */
    public static int restore(LauncherSettings settings, Path backup, RestoreOptions options, Consumer<String> say) {
        return done("The restore failed: ", say, () -> {
            Path place = backup.toAbsolutePath().normalize();
            new BackupRestorer(settings, options, say).from(Files.isDirectory(place) ? newestIn(place) : place);
        });
    }

    private static Path newestIn(Path folder) throws IOException {
        return BackupFolder.newestFirst(folder, "jitrace-(scheduled-)?\\d{8}-\\d{6}\\.tar\\.gz(\\.gpg)?").stream()
                .max(Comparator.comparing(
                        file -> String.valueOf(file.getFileName()).replaceAll("\\D", "")))
                .orElseThrow(() -> new StartFailedException("There is no backup in " + folder));
    }

    /** @param time when the copy that was put back was made, as the operator typed it */
    public static int markRestored(
            LauncherSettings settings, String time, RestoreOptions options, Consumer<String> say) {
        return done(
                "The restore was not marked: ",
                say,
                () -> new MarkDataRestoredCommand(settings, options, say).mark(time));
    }

    /** @param input has the operator's copy of the key, for {@code confirm} and {@code use} */
    public static int recoveryKey(
            LauncherSettings settings, RecoveryKeyAction action, InputStream input, Consumer<String> say) {
        return done("The recovery key was not changed: ", say, () -> {
            BackupWriter.requireChain(settings.home());
            new RecoveryKeyCommand(new RecoveryKeyStore(settings.home()), input, say).run(action);
        });
    }

    /** What {@code doctor} says of the recovery key; throws while the operator has something to do. */
    public static String checkRecoveryKey(Path home) {
        if (!new RecoveryKeyStore(home).isConfirmed()) {
            throw new StartFailedException(RecoveryKeyCommand.TAKE_IT);
        }
        return "confirmed, and no longer on this machine";
    }

    private static int done(String failure, Consumer<String> say, Work work) {
        try {
            work.run();
            return 0;
        } catch (StartFailedException e) {
            say.accept(String.valueOf(e.getMessage()));
        } catch (IOException | SQLException e) {
            say.accept(failure + (e instanceof java.nio.file.FileSystemException ? e.toString() : e.getMessage()));
        }
        return REFUSED;
    }
}
