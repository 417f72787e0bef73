package com.jitrace.launcher.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.server.PayaraProcess.NotDeployed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeploymentWaiterTest {
    private static final String BOOTED = "Payara Micro ready in 28,094 (ms)";

    @Test
    void aServerThatAnswersHasNotFailed(@TempDir Path folder) {
        assertThat(watch(folder, BOOTED, true)).isEmpty();
    }

    @Test
    void aServerThatHasTheApplicationAndDoesNotAnswerIsSilent(@TempDir Path folder) {
        NotDeployed failure = watch(folder, BOOTED, false).orElseThrow();
        assertThat(failure.silent()).isTrue();
        assertThat(failure.reason()).contains("does not answer");
    }

    @Test
    void aFailedDeploymentIsNotTakenForSilence(@TempDir Path folder) {
        NotDeployed failure = watch(
                        folder, "java.lang.IllegalStateException: a pack\n\"Deployed\": []\n" + BOOTED, false)
                .orElseThrow();
        assertThat(failure.silent()).isFalse();
        assertThat(failure.reason()).isEqualTo("java.lang.IllegalStateException: a pack");
    }

    private static Optional<NotDeployed> watch(Path folder, String log, boolean answers) {
        ChildProcess server = ChildProcess.start(new ChildProcess.Order(
                "server",
                List.of("/bin/sh", "-c", "echo \"$LOG\"; exec /bin/sleep 600"),
                Map.of("LOG", log),
                folder.resolve("log"),
                Duration.ofSeconds(5)));
        try {
            return new DeploymentWaiter(server, () -> answers, Duration.ZERO).await(new StartTimeout(line -> {}));
        } finally {
            server.stop();
        }
    }
}
