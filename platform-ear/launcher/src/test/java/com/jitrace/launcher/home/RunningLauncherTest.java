package com.jitrace.launcher.home;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunningLauncherTest {
    @TempDir
    private Path root;

    @Test
    void itIsFoundWithItsAddressAsLongAsItUsesTheFolder() {
        assertThat(RunningLauncher.of(root.resolve("none"))).isEmpty();
        try (DataFolder folder = DataFolder.open(root, line -> {})) {
            assertThat(RunningLauncher.of(root).orElseThrow().address()).isEmpty();
            folder.announce("http://127.0.0.1:8110");
            RunningLauncher found = RunningLauncher.of(root).orElseThrow();
            assertThat(found.process().pid()).isEqualTo(ProcessHandle.current().pid());
            assertThat(found.address()).contains("http://127.0.0.1:8110");
        }
        assertThat(RunningLauncher.of(root)).isEmpty();
        try (DataFolder next = DataFolder.open(root, line -> {})) {
            assertThat(RunningLauncher.of(next.root()).orElseThrow().address())
                    .as("the address of an earlier start")
                    .isEmpty();
        }
    }

    @Test
    void onlyTheRecordedProcessIsStopped() throws Exception {
        Process launcher = new ProcessBuilder("sleep", "300").start();
        Process foreign = new ProcessBuilder("sleep", "300").start();
        ProcessIdentity other = ProcessIdentity.of("launcher", foreign.pid()).orElseThrow();
        record("launcher", other.pid(), other.startTick() + 1, other.boot());
        assertThat(RunningLauncher.of(root)).isEmpty();
        ProcessIdentity right = ProcessIdentity.of("launcher", launcher.pid()).orElseThrow();
        record("launcher", right.pid(), right.startTick(), right.boot());
        assertThat(RunningLauncher.of(root).orElseThrow().stop(Duration.ofMinutes(2)))
                .isTrue();
        assertThat(launcher.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertThat(foreign.isAlive()).isTrue();
        foreign.destroy();
    }

    private void record(String name, long pid, long startTick, String boot) throws IOException {
        Files.createDirectories(root.resolve("run"));
        Files.writeString(root.resolve("run/processes"), new ProcessIdentity(name, pid, startTick, boot).line() + "\n");
    }
}
