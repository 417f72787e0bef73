package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.settings.BackupSchedule;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Runs the {@link BackupRotation} and renews the {@link AccessFile}, each on a thread of its own, because a backup may take long. */
public final class ScheduledBackups implements AutoCloseable {
    /** Has the time of the last access file. The application reads it, and the next one. */
    static final String ACCESS_TIME_FILE = "run/last-access-file";

    private static final String ON_DATA_DISK_FILE = "run/backups-on-data-disk";
    private static final Duration INSTALLED_WITHIN = Duration.ofMinutes(5);
    private static final int PAUSE_SECONDS = 30;
    private static final int LAST_ACCESS_FILE_SECONDS_MAX = 10;

    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(
            2, Thread.ofPlatform().daemon().name("backups").factory());
    private final List<Future<?>> tasks = new ArrayList<>();
    private final LauncherSettings settings;
    private final BackupFolder folder;
    private final RecoveryKeyStore keys;
    private final DatabaseAdminAccess database;
    private final List<AdditionalDatabaseServer> furtherServers;
    private final Consumer<String> say;
    private final AccessFileWriter accessFileWriter;
    private boolean accessFails;

    private ScheduledBackups(
            LauncherSettings settings,
            BackupSchedule schedule,
            DatabaseAdminAccess database,
            List<AdditionalDatabaseServer> furtherServers,
            Consumer<String> say) {
        this.settings = settings;
        this.folder = new BackupFolder(schedule, settings.home());
        this.keys = new RecoveryKeyStore(settings.home());
        this.accessFileWriter = new AccessFileWriter(Duration.ofHours(schedule.everyHours())
                .multipliedBy(schedule.kept())
                .plusDays(1));
        this.database = database;
        this.furtherServers = furtherServers;
        this.say = say;
    }

    /** Returns at once; a backup that is due is made in the background. */
    public static ScheduledBackups start(
            LauncherSettings settings,
            BackupSchedule schedule,
            DatabaseAdminAccess database,
            List<AdditionalDatabaseServer> furtherServers,
            Consumer<String> say) {
        ScheduledBackups backups = new ScheduledBackups(settings, schedule, database, furtherServers, say);
        say.accept("backups       every " + schedule.everyHours() + " hours into " + schedule.folder());
        synchronized (backups.tasks) {
            backups.tasks.add(backups.timer.submit(backups::beginWhenInstalled));
        }
        return backups;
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

    /** A first start is ready before it has created the operators' organisation, after which the access file is named. */
    private void beginWhenInstalled() {
        DeadlinePoller.await(INSTALLED_WITHIN, this::hasOrganisationOrFails);
        BackupRotation rounds = new BackupRotation(folder, new OfRunningPlatform(), say);
        synchronized (tasks) {
            if (!timer.isShutdown()) {
                tasks.add(timer.scheduleWithFixedDelay(
                        () -> rounds.round(Instant.now()), 0, PAUSE_SECONDS, TimeUnit.SECONDS));
                tasks.add(timer.scheduleWithFixedDelay(this::renewAccessFile, 0, PAUSE_SECONDS, TimeUnit.SECONDS));
            }
        }
    }

    private boolean hasOrganisationOrFails() {
        try (Connection control = database.connect()) {
            return !JdbcStatements.texts(
                            control, "SELECT id FROM " + InstalledDatabaseState.CONTROL + ".organisation LIMIT 1")
                    .isEmpty();
        } catch (SQLException e) {
            // the first round meets the same fault, and reports it
            return true;
        }
    }

    private final class OfRunningPlatform implements BackupRotation.Backup {
        @Override
        public void into(Path file) throws IOException, SQLException {
            new BackupWriter(settings, folder.schedule().keys(), say).ofRunning(file);
            renewAccessFile();
        }

        /**
         * Nothing can bring back the codes of a brand that is in no backup. And a backup from before its first account would let its
         * application's link open another.
         */
        @Override
        public String basis() throws IOException, SQLException {
            try (Connection control = database.connect()) {
                return keys.current().id() + " "
                        + JdbcStatements.texts(control, """
                                SELECT CONCAT(COUNT(DISTINCT o.id), ' ', COUNT(DISTINCT a.organisation_id))
                                FROM %1$s.organisation o LEFT JOIN %1$s.account a ON a.organisation_id = o.id
                                WHERE o.kind = 'BRAND'""".formatted(InstalledDatabaseState.CONTROL));
            }
        }

        @Override
        public long roomBytes() throws IOException {
            return Files.getFileStore(folder.path()).getUsableSpace()
                    - BackupFolder.reserveBytes(folder.path(), folder.home());
        }
    }

    private synchronized void renewAccessFile() {
        try (DatabaseServerList servers = new DatabaseServerList(database, furtherServers)) {
            folder.claim();
            Instant now = Instant.now();
            accessFileWriter.write(folder.path(), keys.current(), servers, now);
            note(ACCESS_TIME_FILE, now.toString());
            if (folder.isOnDataDisk()) {
                note(ON_DATA_DISK_FILE, folder.path().toString());
            } else {
                Files.deleteIfExists(folder.home().resolve(ON_DATA_DISK_FILE));
            }
            accessFails = false;
        } catch (IOException | SQLException | RuntimeException e) {
            if (!accessFails && !Thread.currentThread().isInterrupted()) {
                say.accept(
                        "WARNING: the access file in " + folder.path() + " cannot be written; it is tried again: " + e);
            }
            accessFails = true;
        }
    }

    private void note(String name, String text) throws IOException {
        SecretFiles.replacePrivate(folder.home().resolve(name), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the access file a last time, so call it while the databases run. A backup that is cut off leaves no file with a backup's name. */
    @Override
    public void close() {
        synchronized (tasks) {
            if (timer.isShutdown()) {
                return;
            }
            tasks.forEach(task -> task.cancel(true));
            Future<?> last = timer.submit(this::renewAccessFile);
            timer.shutdown();
            try {
                last.get(LAST_ACCESS_FILE_SECONDS_MAX, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                say.accept("WARNING: the access file was not written a last time: " + e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
