package com.jitrace.app.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupStateTest {
    private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");

    @TempDir
    private Path home;

    @Test
    void operatorsHaveATaskUntilBackupsRunOnAnotherDiskAndTheyHaveTheKey() throws IOException {
        assertThat(new BackupState(home, false).tasks(NOW)).as("the demo").isEmpty();
        assertThat(tasks(NOW)).as("a full server").containsExactly("operating.backup-idle");

        write("run/last-access-file", NOW.toString());
        write("keys/recovery-key.pub", "");
        Path onDataDisk = write("run/backups-on-data-disk", "/var/lib/jitrace-backups");
        assertThat(tasks(NOW)).containsExactly("operating.recovery-key", "operating.backup-disk");

        write("keys/recovery-key.confirmed", "");
        Files.delete(onDataDisk);
        assertThat(tasks(NOW)).isEmpty();
        assertThat(tasks(NOW.plus(Duration.ofHours(1)))).containsExactly("operating.backup-idle");
    }

    private List<String> tasks(Instant now) {
        return new BackupState(home, true)
                .tasks(now).stream().map(BackupState.Task::textKey).toList();
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).resolveSibling(""));
        return Files.writeString(home.resolve(name), text);
    }
}
