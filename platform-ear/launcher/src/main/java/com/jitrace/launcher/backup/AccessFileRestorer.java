package com.jitrace.launcher.backup;

import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.settings.BackupSchedule;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds the newest {@link AccessFile} for a restore and applies it. Unless it is known to be the last one, administrators need new passwords. */
record AccessFileRestorer(LauncherSettings settings, RestoreOptions options, Consumer<String> say) {
    /** A running installation would have written another file within this time. */
    private static final Duration RENEWED_WITHIN = Duration.ofMinutes(2);

    private static final Pattern ENTRY_TIME = Pattern.compile("\"time\":(\\d+),\"type\"");

    /** Call it after {@link RestoreMarker#store}. */
    void restore(DatabaseServerList servers, RestoreMarker mark, Optional<AccessFile> found)
            throws IOException, SQLException {
        Connection control = servers.connection(External.FIRST);
        // a backup's moment is rounded down to the second
        if (found.isPresent() && !found.get().moment().isBefore(mark.backup().plusSeconds(1))) {
            found.get().apply(servers, mark, say);
            say.accept("Passwords, roles, disabled people and revoked keys are as of "
                    + found.get().moment() + ".");
        }
        if (!options.keepKeys() && (found.isEmpty() || !isLast(found.get(), mark))) {
            say.accept("WARNING: "
                    + found.map(access -> access.file() + " may not be the last access file")
                            .orElse("there is no access file")
                    + ", and somebody may have been dismissed since.");
            AdministratorPasswordReset.run(control, mark.restored(), say);
        }
    }

    /** @param furtherFolders in which to look beside the backup folder */
    Optional<AccessFile> find(DatabaseServerList servers, List<Path> furtherFolders) throws IOException, SQLException {
        String name = AccessFile.name(servers.connection(External.FIRST));
        List<Path> folders = new ArrayList<>(
                settings.backups().map(BackupSchedule::folder).stream().toList());
        folders.addAll(furtherFolders);
        List<AccessFile> files = new ArrayList<>();
        for (Path folder : new LinkedHashSet<>(folders)) {
            for (Path file :
                    List.of(folder.resolve(name + AccessFile.ENCRYPTED), folder.resolve(name + AccessFile.PLAIN))) {
                if (Files.exists(file)) {
                    files.add(read(file));
                }
            }
        }
        return files.stream().max(Comparator.comparing(AccessFile::moment));
    }

    private AccessFile read(Path file) throws IOException {
        BackupDecryptor decryptor = BackupDecryptor.of(options.keyFiles());
        try {
            return AccessFile.read(file, decryptor);
        } catch (StartFailedException unreadable) {
            throw new StartFailedException(
                    unreadable.getMessage()
                            + ". If this access file cannot be opened, move it away and restore again. Administrators then"
                            + " need new passwords, and brands must enter the holds and recalls since the backup again",
                    unreadable);
        }
    }

    /** The old data folder knows when it wrote its last file. Otherwise only the backup folder itself is trusted, and no copy of it. */
    boolean isLast(AccessFile access, RestoreMarker mark) throws IOException {
        Instant outdatedAfter = access.moment().plus(RENEWED_WITHIN);
        boolean workWentOn = mark.backup().isAfter(outdatedAfter)
                || mark.laterEntries().orElse(List.of()).stream()
                        .flatMap(entry -> ENTRY_TIME.matcher(entry).results())
                        .anyMatch(time -> Long.parseLong(time.group(1)) > outdatedAfter.toEpochMilli());
        Optional<Path> lastWritten = options.inNewerFolder(ScheduledBackups.ACCESS_TIME_FILE);
        if (workWentOn) {
            return false;
        } else if (lastWritten.isPresent()) {
            return !access.moment().isBefore(Instant.parse(Files.readString(lastWritten.get())));
        }
        return settings.backups()
                .filter(schedule -> access.file().startsWith(schedule.folder()))
                .isPresent();
    }
}
