package com.jitrace.launcher.backup;

import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.settings.BackupSchedule;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes a backup when the newest one in the folder is too old, and then deletes the oldest. So restarts neither skip nor repeat one. */
final class BackupRotation {
    /** Doubles with each further failure: most causes pass at once, a full disk does not. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);

    static final String FAULT_FILE = "tmp/backup-fault";
    static final Duration PAUSE_MAX = Duration.ofMinutes(15);
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'jitrace-scheduled-'yyyyMMdd-HHmmss'.tar.gz'")
            .withZone(ZoneOffset.UTC);
    private static final String NAMES = "jitrace-scheduled-\\d{8}-\\d{6}\\.tar\\.gz";

    interface Backup {
        void into(Path file) throws IOException, SQLException;
    }

    private final BackupSchedule schedule;
    private final Path faultFile;
    private final Backup backup;
    private final Consumer<String> say;
    private Instant pausedUntil = Instant.MIN;
    private Duration pause = FIRST_PAUSE;

    BackupRotation(BackupSchedule schedule, Path home, Backup backup, Consumer<String> say) {
        this.schedule = schedule;
        this.faultFile = home.resolve(FAULT_FILE);
        this.backup = backup;
        this.say = say;
    }

    void round(Instant now) {
        if (now.isBefore(pausedUntil)) {
            return;
        }
        try {
            schedule.checkFolder();
            Path file = fileOf(now);
            Path tooOld = fileOf(now.minus(Duration.ofHours(schedule.everyHours())));
            // a name from the future, after a wrong clock, must not stop the backups
            List<Path> earlier = newestFirst(NAMES).stream()
                    .filter(one -> one.compareTo(file) <= 0)
                    .toList();
            if (earlier.isEmpty() || earlier.getFirst().compareTo(tooOld) <= 0) {
                delete(newestFirst(NAMES + "\\.part"));
                backup.into(file);
                delete(earlier.stream().skip(schedule.kept() - 1L).toList());
            }
            Files.deleteIfExists(faultFile);
            pause = FIRST_PAUSE;
        } catch (IOException | SQLException | RuntimeException e) {
            pausedUntil = now.plus(pause);
            pause = Collections.min(List.of(pause.multipliedBy(2), PAUSE_MAX));
            report(e instanceof StartFailedException ? String.valueOf(e.getMessage()) : e.toString());
        }
    }

    private Path fileOf(Instant moment) {
        return schedule.folder().resolve(NAME.format(moment));
    }

    private List<Path> newestFirst(String names) throws IOException {
        try (Stream<Path> files = Files.list(schedule.folder())) {
            return files.filter(one -> String.valueOf(one.getFileName()).matches(names))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    private static void delete(List<Path> files) throws IOException {
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }

    private void report(String why) {
        say.accept("WARNING: the scheduled backup failed and is tried again: " + why);
        try {
            SecretFiles.replacePrivate(faultFile, why.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            say.accept("WARNING: the console cannot be told of it: " + e);
        }
    }
}
