package com.jitrace.app.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the launcher notes of this node's backups in the data folder.
 *
 * @param expected false for a demo, which has no backups unless it names a folder
 */
public record BackupState(Path folder, boolean expected) {
    /** The access file is written twice a minute. */
    private static final Duration SILENT_MAX = Duration.ofMinutes(10);

    /**
     * What an operator must do before the backups can be relied on.
     *
     * @param detail the argument of the text
     * @param section of the manual's page on backups
     */
    public record Task(String textKey, String detail, String section, boolean urgent) {}

    public List<Task> tasks(Instant now) {
        List<Task> tasks = new ArrayList<>();
        fault().ifPresent(why -> tasks.add(new Task("operating.backup-failed", why, "by-schedule", true)));
        if (tasks.isEmpty() && expected && isIdle(now)) {
            tasks.add(new Task("operating.backup-idle", "", "by-schedule", true));
        }
        if (Files.exists(folder.resolve("keys/recovery-key.pub"))
                && Files.notExists(folder.resolve("keys/recovery-key.confirmed"))) {
            tasks.add(new Task("operating.recovery-key", "", "the-recovery-key", true));
        }
        read("run/backups-on-data-disk")
                .ifPresent(place -> tasks.add(new Task("operating.backup-disk", place, "by-schedule", false)));
        return tasks;
    }

    /** Whether nothing writes to the backup folder, as on a full server, which has no launcher. */
    private boolean isIdle(Instant now) {
        return read("run/last-access-file")
                .map(last -> Instant.parse(last).plus(SILENT_MAX).isBefore(now))
                .orElse(true);
    }

    /** The moment of the last backup that succeeded. */
    public Optional<Instant> last() {
        return read("run/last-backup").map(Instant::parse);
    }

    /** Why the last scheduled one since the start failed. */
    public Optional<String> fault() {
        return read("tmp/backup-fault");
    }

    private Optional<String> read(String name) {
        try {
            return Optional.of(Files.readString(folder.resolve(name)).strip());
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
