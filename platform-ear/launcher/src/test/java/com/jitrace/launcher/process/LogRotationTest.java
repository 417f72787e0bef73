package com.jitrace.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRotationTest {
    @Test
    void aRunningChildGoesOnInAnEmptiedLog(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("child.log");
        String script = "echo first; until [ -f \"$0.1\" ] && [ ! -s \"$0\" ]; do sleep 0.05; done; echo second";
        Duration patience = Duration.ofMinutes(1);
        ChildProcess child = ChildProcess.start(new ChildProcess.Order(
                "child",
                List.of("/bin/sh", "-c", script, log.toString()),
                Map.of("PATH", "/usr/bin:/bin"),
                log,
                patience));
        try {
            assertThat(DeadlinePoller.await(patience, () -> child.logTail().equals("first\n")))
                    .isTrue();
            LogRotation.rotate(folder, 6);
            assertThat(folder.resolve("child.log.1")).doesNotExist();

            LogRotation.rotate(folder, 5);

            assertThat(child.end()).hasValue(0);
            assertThat(log).hasContent("second");
            assertThat(folder.resolve("child.log.1")).hasContent("first");
        } finally {
            child.stop();
        }
    }
}
