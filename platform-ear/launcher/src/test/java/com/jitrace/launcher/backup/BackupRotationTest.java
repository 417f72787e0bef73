package com.jitrace.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.settings.BackupSchedule;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRotationTest {
    private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");
    private final List<String> said = new ArrayList<>();
    private boolean diskFull;

    @TempDir
    private Path folder;

    @TempDir
    private Path home;

    @Test
    void aBackupIsMadeWhenItIsDueAcrossRestartsAndOnlyTheOldestScheduledOnesGo() throws IOException {
        Files.createFile(folder.resolve("jitrace-20200101-000000.tar.gz"));
        Files.createFile(folder.resolve("jitrace-scheduled-20200101-000000.tar.gz.part"));
        Files.createFile(folder.resolve("jitrace-scheduled-20990101-000000.tar.gz"));
        for (int hour = 0; hour < 20; hour++) {
            started().round(START.plus(Duration.ofHours(hour)));
        }
        assertThat(folder.toFile().list())
                .containsOnly(
                        "jitrace-20200101-000000.tar.gz",
                        "jitrace-scheduled-20260301-120000.tar.gz",
                        "jitrace-scheduled-20260301-180000.tar.gz",
                        "jitrace-scheduled-20990101-000000.tar.gz");
    }

    @Test
    void aFailureDeletesNothingIsReportedAndIsTriedAgain() throws IOException {
        Path fault = Files.createDirectory(home.resolve("tmp")).resolve("backup-fault");
        BackupRotation rounds = started();
        rounds.round(START.minus(Duration.ofDays(2)));
        rounds.round(START.minus(Duration.ofDays(1)));
        diskFull = true;
        for (int second = 0; second < 200; second += 10) {
            rounds.round(START.plusSeconds(second));
        }
        assertThat(said).as("tries after 0, 30 and 90 seconds").hasSize(3);
        assertThat(fault).content().contains("No space");
        assertThat(folder.toFile().list()).hasSize(2);

        diskFull = false;
        rounds.round(START.plus(BackupRotation.PAUSE_MAX));
        assertThat(fault).doesNotExist();
    }

    @Test
    void theFolderMustBeOutsideTheDataFolder() {
        assertThatThrownBy(
                        () -> LauncherSettings.from(name -> name.equals("JITRACE_BACKUP_FOLDER") ? "work/backups" : ""))
                .hasMessageContaining("must be outside");
    }

    private BackupRotation started() {
        return new BackupRotation(new BackupSchedule(folder, 6, 2, true), home, this::backUp, said::add);
    }

    private void backUp(Path file) throws IOException {
        if (diskFull) {
            throw new IOException("No space left on device");
        }
        Files.createFile(file);
    }
}
