package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.backup.BackupCommands;
import com.jitrace.launcher.backup.RecoveryKeyAction;
import com.jitrace.launcher.backup.RestoreOptions;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Does with the backups of a data folder what the manual tells an operator to do. */
public final class Backups {
    private static final Duration MADE_WITHIN = Duration.ofMinutes(10);

    private Backups() {}

    /** The settings of commands on this data folder, with the default backup folder. */
    public static LauncherSettings settings(Path home) {
        Map<String, String> all = Map.of("JITRACE_ROOT", Running.root().toString(), "JITRACE_HOME", home.toString());
        return LauncherSettings.from(name -> all.getOrDefault(name, ""));
    }

    /** Saves the recovery key in a folder of its own and confirms it; returns its file. */
    public static Path takeRecoveryKey(Path home) throws IOException {
        List<String> key = new ArrayList<>();
        assertThat(BackupCommands.recoveryKey(
                        settings(home), RecoveryKeyAction.SHOW, InputStream.nullInputStream(), key::add))
                .as("%s", key)
                .isZero();
        Path copy = Files.write(Running.newHome("safe").resolve("recovery-key.asc"), key);
        try (InputStream in = Files.newInputStream(copy)) {
            assertThat(BackupCommands.recoveryKey(settings(home), RecoveryKeyAction.CONFIRM, in, System.out::println))
                    .isZero();
        }
        return copy;
    }

    /** Waits for a scheduled backup that began after this call. One is due whenever the note of the last one is missing. */
    public static void awaitNextScheduled(Path home) throws IOException {
        Path note = home.resolve("run/backup-basis");
        awaitNote(home, note);
        Files.delete(note);
        awaitNote(home, note);
    }

    /** Waits for the first scheduled backup. */
    public static void awaitScheduled(Path home) throws IOException {
        awaitNote(home, home.resolve("run/backup-basis"));
    }

    private static void awaitNote(Path home, Path note) throws IOException {
        Path fault = home.resolve("tmp/backup-fault");
        boolean made = DeadlinePoller.await(MADE_WITHIN, () -> Files.exists(note));
        assertThat(made)
                .as("a scheduled backup %s", !made && Files.exists(fault) ? Files.readString(fault) : "")
                .isTrue();
    }

    /** Runs {@code restore} into this data folder, requires it to succeed, and returns what it printed. */
    public static String restore(Path home, Path backupOrFolder, Path recoveryKey, Optional<Path> newer) {
        RestoreOptions options = new RestoreOptions(false, newer.map(Path::toString), List.of(recoveryKey));
        List<String> said = new ArrayList<>();
        assertThat(BackupCommands.restore(settings(home), backupOrFolder, options, said::add))
                .as("%s", said)
                .isZero();
        return String.join("\n", said);
    }
}
