package com.jitrace.launcher.backup;

import com.jitrace.launcher.home.SecretFiles;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes a backup when the newest one in the folder is too old, and then deletes the oldest. So restarts neither skip nor repeat one. */
final class BackupRotation {
    /** Doubles with each further failure: most causes pass at once, a full disk does not. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(30);

    static final String FAULT_FILE = "tmp/backup-fault";
    static final String BASIS_FILE = "run/backup-basis";
    static final Duration PAUSE_MAX = Duration.ofMinutes(15);

    /** So many stay also when the disk is full. */
    private static final int KEPT_MIN = 2;

    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'jitrace-scheduled-'yyyyMMdd-HHmmss'.tar.gz.gpg'")
            .withZone(ZoneOffset.UTC);
    private static final String PLAIN_NAMES = "jitrace-scheduled-\\d{8}-\\d{6}\\.tar\\.gz";
    private static final String NAMES = PLAIN_NAMES + "(\\.gpg)?";

    interface Backup {
        void into(Path file) throws IOException, SQLException;

        /** A text that changes with whatever earlier backups must not lack, such as a new brand's keys. */
        String basis() throws IOException, SQLException;

        /** How much may be written into the folder. */
        long roomBytes() throws IOException;
    }

    private final BackupFolder folder;
    private final Backup backup;
    private final Consumer<String> say;
    private Instant pausedUntil = Instant.MIN;
    private Duration pause = FIRST_PAUSE;

    BackupRotation(BackupFolder folder, Backup backup, Consumer<String> say) {
        this.folder = folder;
        this.backup = backup;
        this.say = say;
    }

    void round(Instant now) {
        if (now.isBefore(pausedUntil)) {
            return;
        }
        try {
            folder.claim();
            backUpIfDue(now);
            encryptPlainBackups();
            Files.deleteIfExists(folder.home().resolve(FAULT_FILE));
            pause = FIRST_PAUSE;
        } catch (IOException | SQLException | RuntimeException e) {
            pausedUntil = now.plus(pause);
            pause = Collections.min(List.of(pause.multipliedBy(2), PAUSE_MAX));
            report(e instanceof StartFailedException ? String.valueOf(e.getMessage()) : e.toString());
        }
    }

    private void backUpIfDue(Instant now) throws IOException, SQLException {
        Path file = fileOf(now);
        Path tooOld = fileOf(now.minus(Duration.ofHours(folder.schedule().everyHours())));
        // a name from the future, after a wrong clock, must not stop the backups
        List<Path> earlier = newestFirst(NAMES).stream()
                .filter(one -> one.compareTo(file) <= 0)
                .collect(Collectors.toCollection(ArrayList::new));
        if (earlier.isEmpty() || earlier.getFirst().compareTo(tooOld) <= 0 || hasBasisChanged()) {
            String basis = backup.basis();
            delete(newestFirst(NAMES + Pattern.quote(EncryptedFile.UNFINISHED)));
            // twice the last size, because the data have grown since
            while (earlier.size() > KEPT_MIN && backup.roomBytes() < 2 * Files.size(earlier.getFirst())) {
                say.accept("WARNING: the disk is nearly full, so " + earlier.getLast() + " is deleted early");
                Files.delete(earlier.removeLast());
            }
            backup.into(file);
            SecretFiles.replacePrivate(folder.home().resolve(BASIS_FILE), basis.getBytes(StandardCharsets.UTF_8));
            delete(earlier.stream().skip(folder.schedule().kept() - 1L).toList());
        }
    }

    private boolean hasBasisChanged() throws IOException {
        Path last = folder.home().resolve(BASIS_FILE);
        try {
            return Files.notExists(last) || !Files.readString(last).equals(backup.basis());
        } catch (SQLException databaseIsDown) {
            // that has an alert of its own, and no backup is overdue
            return false;
        }
    }

    /** Those of earlier versions stay as they are until the operator has the key, because they may be all that outlives this machine. */
    private void encryptPlainBackups() throws IOException {
        RecoveryKeyStore keys = new RecoveryKeyStore(folder.home());
        if (keys.isConfirmed()) {
            for (Path plain : newestFirst(PLAIN_NAMES)) {
                try (EncryptedFile encrypted = EncryptedFile.create(Path.of(plain + ".gpg"), keys.current())) {
                    Files.copy(plain, encrypted.content());
                    encrypted.finish();
                }
                Files.delete(plain);
            }
            delete(newestFirst(AccessFile.PLAIN_NAMES));
        }
    }

    private Path fileOf(Instant moment) {
        return folder.path().resolve(NAME.format(moment));
    }

    private List<Path> newestFirst(String names) throws IOException {
        return BackupFolder.newestFirst(folder.path(), names);
    }

    private static void delete(List<Path> files) throws IOException {
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }

    private void report(String why) {
        say.accept("WARNING: the scheduled backup failed and is tried again: " + why);
        try {
            SecretFiles.replacePrivate(folder.home().resolve(FAULT_FILE), why.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            say.accept("WARNING: the console cannot be told of it: " + e);
        }
    }
}
