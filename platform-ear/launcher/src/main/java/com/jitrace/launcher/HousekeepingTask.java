package com.jitrace.launcher;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.placement.DatabaseMoveRecovery;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.process.LogRotation;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** What the launcher does by the clock while the platform runs: it limits the logs, and ends moves whose command has died. */
final class HousekeepingTask implements AutoCloseable {
    private static final int PAUSE_SECONDS = 20;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "housekeeping");
        thread.setDaemon(true);
        return thread;
    });
    private final Future<?> rounds;
    private boolean firstRound = true;

    HousekeepingTask(DataFolder home, DatabaseServerList servers, Consumer<String> say) {
        rounds = timer.scheduleWithFixedDelay(() -> round(home, servers, say), 0, PAUSE_SECONDS, TimeUnit.SECONDS);
    }

    private void round(DataFolder home, DatabaseServerList servers, Consumer<String> say) {
        try {
            // with one server no move can begin, but an earlier start may have left one
            if (firstRound || servers.numbers().size() > 1) {
                DatabaseMoveRecovery.finishAbandoned(servers, say);
            }
            firstRound = false;
            LogRotation.rotate(home.root().resolve("log"), LogRotation.LOG_BYTES_MAX);
        } catch (IOException | RuntimeException e) {
            say.accept("WARNING: housekeeping failed and is tried again: " + e);
        }
    }

    @Override
    public void close() {
        rounds.cancel(false);
        timer.shutdown();
    }
}
