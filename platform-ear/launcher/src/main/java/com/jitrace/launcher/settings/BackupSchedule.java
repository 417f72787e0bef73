package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The backups that the launcher makes while it runs.
 *
 * @param kept how many of them stay in the folder
 * @param keys whether they hold the key-encryption key
 */
public record BackupSchedule(Path folder, int everyHours, int kept, boolean keys) {
    public BackupSchedule {
        if (everyHours < 1 || kept < 1) {
            throw new StartFailedException("JITRACE_BACKUP_HOURS and JITRACE_BACKUPS_KEPT must be at least 1");
        }
    }

    /** Empty without a folder. */
    static Optional<BackupSchedule> read(UnaryOperator<String> lookUp, Path root, Path home) {
        String named = lookUp.apply("JITRACE_BACKUP_FOLDER");
        if (named.isEmpty()) {
            return Optional.empty();
        }
        Path folder = root.resolve(named).normalize();
        if (folder.startsWith(home)) {
            throw new StartFailedException(
                    "JITRACE_BACKUP_FOLDER must be outside the data folder " + home + ", best on another disk");
        }
        return Optional.of(new BackupSchedule(
                folder,
                LauncherSettings.number(lookUp, "JITRACE_BACKUP_HOURS", 6),
                LauncherSettings.number(lookUp, "JITRACE_BACKUPS_KEPT", 28),
                LauncherSettings.yes(lookUp, "JITRACE_BACKUP_KEYS", true)));
    }

    /** The folder is not created, because a missing one may be a disk that is not mounted. */
    public void checkFolder() {
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            throw new StartFailedException(
                    folder
                            + " is no folder that this user can write to: create or mount it, and name it as ReadWritePaths in jitrace.service (JITRACE_BACKUP_FOLDER)");
        }
    }
}
