package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs the {@link BackupRotation} and renews the {@link CurrentSignInRightsFile}, each on a thread of its own, because a backup may take long. */
public final class ScheduledBackups implements AutoCloseable {
    private static final int PAUSE_SECONDS = 30;
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(
            2, Thread.ofPlatform().daemon().name("backups").factory());
    private final List<Future<?>> tasks = new ArrayList<>();
    private final Consumer<String> say;
    private boolean accessFails;

    public ScheduledBackups(LauncherSettings settings, DatabaseAdminAccess database, Consumer<String> say) {
        this.say = say;
        settings.backups().ifPresent(schedule -> {
            BackupRotation rounds = new BackupRotation(
                    schedule, settings.home(), new BackupWriter(settings, schedule.keys(), say)::ofRunning, say);
            repeat(() -> rounds.round(Instant.now()));
            repeat(() -> renew(schedule.folder(), database));
        });
    }

    /** Why the last scheduled backup since the start failed. */
    public static Optional<String> fault(Path home) {
        try {
            return Optional.of(Files.readString(home.resolve(BackupRotation.FAULT_FILE)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw new StartFailedException(
                    "The state of the backups in " + home + " cannot be read: " + e.getMessage(), e);
        }
    }

    private void repeat(Runnable task) {
        tasks.add(timer.scheduleWithFixedDelay(task, 0, PAUSE_SECONDS, TimeUnit.SECONDS));
    }

    private void renew(Path folder, DatabaseAdminAccess database) {
        try (Connection control = database.connect()) {
            CurrentSignInRightsFile.in(folder, control).write(control, Instant.now());
            accessFails = false;
        } catch (IOException | SQLException | RuntimeException e) {
            if (!accessFails) {
                say.accept("WARNING: the access file in " + folder + " cannot be written; it is tried again: " + e);
            }
            accessFails = true;
        }
    }

    /** A backup that is cut off leaves no file with a backup's name. */
    @Override
    public void close() {
        tasks.forEach(task -> task.cancel(true));
        timer.shutdown();
    }
}
