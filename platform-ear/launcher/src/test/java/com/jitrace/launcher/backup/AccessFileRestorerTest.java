package com.jitrace.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When an access file shows that nobody was dismissed after it. */
class AccessFileRestorerTest {
    private static final Instant BACKUP = Instant.parse("2026-03-01T00:00:00Z");
    private static final Instant WRITTEN = BACKUP.plus(Duration.ofHours(3));

    @TempDir
    private Path place;

    @Test
    void theBackupFolderIsTrustedAndACopyIsNot() throws IOException {
        assertThat(isLast("home-backups", WRITTEN, List.of())).isTrue();
        assertThat(isLast("copy", WRITTEN, List.of())).isFalse();
    }

    @Test
    void aLaterBackupOrBlockShowsThatItIsOutdated() throws IOException {
        String sale = "{\"author\":\"a\",\"count\":1,\"time\":%d,\"type\":\"sell\"}";
        assertThat(isLast("home-backups", BACKUP.minus(Duration.ofHours(1)), List.of()))
                .isFalse();
        assertThat(isLast(
                        "home-backups",
                        WRITTEN,
                        List.of(sale.formatted(WRITTEN.plusSeconds(20).toEpochMilli()))))
                .isTrue();
        assertThat(isLast(
                        "home-backups",
                        WRITTEN,
                        List.of(sale.formatted(WRITTEN.plusSeconds(600).toEpochMilli()))))
                .isFalse();
    }

    @Test
    void theOldDataFolderKnowsItsLastOne() throws IOException {
        Files.createDirectories(place.resolve("old/run"));
        Files.writeString(place.resolve("old").resolve(ScheduledBackups.ACCESS_TIME_FILE), WRITTEN.toString());
        assertThat(isLast("copy", WRITTEN, List.of())).isTrue();
        assertThat(isLast("home-backups", WRITTEN.minusSeconds(30), List.of())).isFalse();
    }

    @Test
    void thePlainFileOfAnEarlierVersionIsRead() throws IOException {
        Path plain = Files.writeString(
                place.resolve("jitrace-access-0123abcd.txt"),
                "jitrace-access 1 " + WRITTEN + "\nMAILBOX lea%40alpine.example 7");
        assertThat(AccessFile.read(plain, new BackupDecryptor(List.of())))
                .isEqualTo(new AccessFile(
                        plain,
                        WRITTEN,
                        Optional.empty(),
                        List.of(new AccessFileLine("MAILBOX", List.of("lea@alpine.example", "7")))));
    }

    private boolean isLast(String folder, Instant written, List<String> laterEntries) throws IOException {
        LauncherSettings settings = LauncherSettings.from(
                name -> name.equals("JITRACE_HOME") ? place.resolve("home").toString() : "");
        RestoreOptions options =
                new RestoreOptions(false, Optional.of(place.resolve("old").toString()), List.of());
        return new AccessFileRestorer(settings, options, line -> {})
                .isLast(
                        new AccessFile(
                                place.resolve(folder).resolve("access.gpg"), written, Optional.of(written), List.of()),
                        new RestoreMarker(
                                BACKUP,
                                WRITTEN.plus(Duration.ofDays(1)),
                                false,
                                Optional.of(laterEntries),
                                Optional.empty()));
    }
}
