package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The backups that the launcher makes while it runs.
 *
 * @param named false for the default folder beside the data folder
 * @param kept how many of them stay in the folder
 * @param keys whether they hold the key-encryption key
 */
public record BackupSchedule(Path folder, boolean named, int everyHours, int kept, boolean keys) {
    public BackupSchedule {
        if (everyHours < 1 || kept < 1) {
            throw new StartFailedException("JITRACE_BACKUP_HOURS and JITRACE_BACKUPS_KEPT must be at least 1");
        }
    }

    /** Empty for a demo that names no folder, because each new demo makes the same data up again. */
    static Optional<BackupSchedule> read(UnaryOperator<String> lookUp, Path root, Path home, boolean demo) {
        String named = lookUp.apply("JITRACE_BACKUP_FOLDER");
        if (named.isEmpty() && demo) {
            return Optional.empty();
        }
        Path folder =
                named.isEmpty() ? defaultFolder(home) : root.resolve(named).normalize();
        if (folder.startsWith(home)) {
            throw new StartFailedException(
                    "JITRACE_BACKUP_FOLDER must be outside the data folder " + home + ", best on another disk");
        }
        return Optional.of(new BackupSchedule(
                folder,
                !named.isEmpty(),
                LauncherSettings.number(lookUp, "JITRACE_BACKUP_HOURS", 6),
                LauncherSettings.number(lookUp, "JITRACE_BACKUPS_KEPT", 28),
                LauncherSettings.yes(lookUp, "JITRACE_BACKUP_KEYS", true)));
    }

    /** It is beside the data folder, so that it outlives that folder. */
    public static Path defaultFolder(Path home) {
        return Path.of(home + "-backups");
    }
}
