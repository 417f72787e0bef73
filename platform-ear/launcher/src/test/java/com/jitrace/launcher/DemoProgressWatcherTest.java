package com.jitrace.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoProgressWatcherTest {
    private final List<String> said = new ArrayList<>();

    @Test
    void eachWholeLineIsSaidOnceUntilTheTourIsReady(@TempDir Path folder) {
        Path file = folder.resolve("progress");
        Iterator<String> writes =
                List.of("the oper", "ator\n", "a winery\n", "ready\n").iterator();

        boolean whole =
                new DemoProgressWatcher(file, Duration.ofHours(1)).await(() -> append(file, writes.next()), said::add);

        assertThat(whole).isTrue();
        assertThat(said).containsExactly("making the demo's tour: the operator", "making the demo's tour: a winery");
    }

    @Test
    void aFailedDemoOrAnEndedServerIsNotWaitedFor(@TempDir Path folder) {
        Path file = folder.resolve("progress");
        DemoProgressWatcher watch = new DemoProgressWatcher(file, Duration.ofHours(1));

        assertThat(watch.await(() -> false, said::add)).isFalse();
        assertThat(watch.await(() -> append(file, "incomplete\n"), said::add)).isFalse();
        assertThat(said).isEmpty();
    }

    private static boolean append(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
