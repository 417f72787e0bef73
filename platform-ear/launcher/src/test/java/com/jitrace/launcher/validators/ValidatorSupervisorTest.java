package com.jitrace.launcher.validators;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.DeadlinePoller;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ValidatorSupervisorTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path root;

    private final List<String> said = new CopyOnWriteArrayList<>();

    private long ends() {
        return said.stream().filter(line -> line.contains("the others go on")).count();
    }

    @Test
    void whoeverDiesIsStartedAgainUntilEverythingStops() {
        ScheduledExecutorService keeper = Executors.newSingleThreadScheduledExecutor();
        try (DataFolder folder = DataFolder.open(root, said::add)) {
            // The program does not exist, so Java ends at once.
            ValidatorCommandLine program =
                    new ValidatorCommandLine(folder, root.resolve("no.jar"), root.resolve("validators/2"));
            ValidatorSupervisor validator =
                    new ValidatorSupervisor("validator-2", program, Map.of(), keeper, said::add);
            validator.start();
            assertThat(DeadlinePoller.await(PATIENCE, () -> ends() >= 2))
                    .as("%s", said)
                    .isTrue();
            assertThat(said)
                    .anyMatch(line -> line.startsWith("validator-2")
                            && line.contains("the others go on, it starts again in 1 s"));
            assertThat(said).anyMatch(line -> line.contains("it starts again in 2 s"));
            folder.stopChildren();
            long before = starts() + ends();
            validator.start();
            assertThat(starts() + ends())
                    .as("nothing is started while everything stops")
                    .isEqualTo(before);
            validator.stop();
        } finally {
            keeper.shutdownNow();
        }
    }

    private long starts() {
        return said.stream().filter(line -> line.contains("is process")).count();
    }

    @Test
    void thePauseGrowsToItsLimitAndIsShortAgainForWhoeverWasUp() {
        assertThat(ValidatorSupervisor.nextPause(0, 0)).isEqualTo(ValidatorSupervisor.PAUSE_MILLIS_MIN);
        assertThat(ValidatorSupervisor.nextPause(1_000, 500)).isEqualTo(2_000);
        assertThat(ValidatorSupervisor.nextPause(8_000, 500)).isEqualTo(ValidatorSupervisor.PAUSE_MILLIS_MAX);
        assertThat(ValidatorSupervisor.nextPause(ValidatorSupervisor.PAUSE_MILLIS_MAX, 59_999))
                .isEqualTo(ValidatorSupervisor.PAUSE_MILLIS_MAX);
        assertThat(ValidatorSupervisor.nextPause(ValidatorSupervisor.PAUSE_MILLIS_MAX, 60_000))
                .isEqualTo(ValidatorSupervisor.PAUSE_MILLIS_MIN);
    }
}
