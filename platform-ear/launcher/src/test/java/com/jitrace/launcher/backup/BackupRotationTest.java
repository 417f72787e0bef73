package com.jitrace.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.settings.BackupSchedule;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRotationTest implements BackupRotation.Backup {
    private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");
    private final List<String> said = new ArrayList<>();
    private boolean diskFull;
    private String basis = "one brand";
    private long roomBytes = Long.MAX_VALUE;
    private int kept = 2;

    @TempDir
    private Path folder;

    @TempDir
    private Path home;

    @BeforeEach
    void createRooms() throws IOException {
        Files.createDirectory(home.resolve("run"));
        Files.createDirectory(home.resolve("tmp"));
    }

    @Test
    void aBackupIsMadeWhenItIsDueAcrossRestartsAndOnlyTheOldestScheduledOnesGo() throws IOException {
        Files.createFile(folder.resolve("jitrace-20200101-000000.tar.gz"));
        Files.createFile(folder.resolve("jitrace-scheduled-20200101-000000.tar.gz.part"));
        Files.createFile(folder.resolve("jitrace-scheduled-20990101-000000.tar.gz"));
        for (int hour = 0; hour < 20; hour++) {
            started().round(START.plus(Duration.ofHours(hour)));
        }
        assertThat(backups())
                .containsOnly(
                        "jitrace-20200101-000000.tar.gz",
                        "jitrace-scheduled-20260301-120000.tar.gz.gpg",
                        "jitrace-scheduled-20260301-180000.tar.gz.gpg",
                        "jitrace-scheduled-20990101-000000.tar.gz");
    }

    @Test
    void aFailureDeletesNothingIsReportedAndIsTriedAgain() throws IOException {
        Path fault = home.resolve("tmp/backup-fault");
        BackupRotation rounds = started();
        rounds.round(START.minus(Duration.ofDays(2)));
        rounds.round(START.minus(Duration.ofDays(1)));
        diskFull = true;
        for (int second = 0; second < 200; second += 10) {
            rounds.round(START.plusSeconds(second));
        }
        assertThat(said).as("tries after 0, 30 and 90 seconds").hasSize(3);
        assertThat(fault).content().contains("No space");
        assertThat(backups()).hasSize(2);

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

    @Test
    void backupsAreScheduledWithoutASettingBesideTheDataFolder() {
        assertThat(LauncherSettings.from(name -> name.equals("JITRACE_HOME") ? "/var/lib/jitrace" : "")
                        .backups())
                .hasValueSatisfying(schedule -> assertThat(schedule.folder()).hasToString("/var/lib/jitrace-backups"));
        assertThat(LauncherSettings.from(name -> name.equals("JITRACE_DEMO") ? "true" : "")
                        .backups())
                .isEmpty();
    }

    @Test
    void aNewBrandOrKeyIsBackedUpAtOnce() {
        started().round(START);
        started().round(START.plusSeconds(30));
        assertThat(backups()).hasSize(1);
        basis = "two brands";
        started().round(START.plusSeconds(60));
        assertThat(backups()).hasSize(2);
    }

    @Test
    void aFullDiskCostsTheOldestBackupsAndNeverTheLastTwo() {
        kept = 9;
        for (int day = 0; day < 5; day++) {
            roomBytes = day < 4 ? Long.MAX_VALUE : 0;
            started().round(START.plus(Duration.ofDays(day)));
        }
        assertThat(backups()).hasSize(3).allMatch(name -> name.matches(".*-2026030[345]-.*"));
    }

    @Test
    void aTestRestoreRefusesTheFolderAndARestoreInPlaceInheritsIt(@TempDir Path elsewhere) throws IOException {
        started().round(START);
        Files.createDirectory(elsewhere.resolve("run"));
        Files.createDirectory(elsewhere.resolve("tmp"));
        for (int day = 1; day < 4; day++) {
            rotation(elsewhere, true).round(START.plus(Duration.ofDays(day)));
        }
        assertThat(elsewhere.resolve("tmp/backup-fault")).content().contains("another installation");
        assertThat(backups()).containsOnly("jitrace-scheduled-20260301-000000.tar.gz.gpg");

        DataFolder.delete(home.resolve("run"));
        Files.createDirectory(home.resolve("run"));
        started().round(START.plusSeconds(60));
        assertThat(backups()).hasSize(2);
    }

    @Test
    void aNewInstallationInThePlaceOfALostOneLeavesItsBackupsAlone() throws IOException {
        rotation(home, false).round(START);
        Files.writeString(Files.createDirectory(home.resolve("chain")).resolve("genesis.json"), "another chain");
        rotation(home, false).round(START.plus(Duration.ofDays(1)));
        assertThat(home.resolve("tmp/backup-fault")).content().contains("another installation");
        assertThat(backups()).hasSize(1);
    }

    @Test
    void plainFilesOfAnEarlierVersionAreEncryptedOnceTheOperatorHasTheKey() throws IOException {
        Path plain = Files.writeString(folder.resolve("jitrace-scheduled-20260228-230000.tar.gz"), "all keys");
        Path access = Files.writeString(folder.resolve("jitrace-access-0123abcd.txt"), "hashes");
        started().round(START);
        assertThat(plain).exists();

        RecoveryKey key = RecoveryKey.generate();
        new RecoveryKeyStore(home).confirm(key);
        started().round(START.plusSeconds(30));

        assertThat(List.of(plain, access)).noneMatch(Files::exists);
        try (InputStream in = new BackupDecryptor(List.of(key)).open(Path.of(plain + ".gpg"))) {
            assertThat(in).hasContent("all keys");
        }
    }

    private List<String> backups() {
        return Stream.of(folder.toFile().list())
                .filter(name -> !name.startsWith("jitrace-owner-"))
                .toList();
    }

    private BackupRotation started() {
        return rotation(home, true);
    }

    private BackupRotation rotation(Path dataFolder, boolean named) {
        return new BackupRotation(
                new BackupFolder(new BackupSchedule(folder, named, 6, kept, true), dataFolder), this, said::add);
    }

    @Override
    public void into(Path file) throws IOException {
        if (diskFull) {
            throw new IOException("No space left on device");
        }
        Files.writeString(file, "a backup");
    }

    @Override
    public String basis() {
        return basis;
    }

    @Override
    public long roomBytes() {
        return roomBytes;
    }
}
