package com.jitrace.launcher.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartTimeoutTest {
    private final List<String> said = new ArrayList<>();
    private final StartTimeout timeout = new StartTimeout(said::add, Duration.ZERO);
    private int looks;

    @Test
    void aStartGoesOnBeyondItsLimitWhileBlocksComeAndSaysSo() {
        assertThat(timeout.await(
                        Duration.ZERO,
                        () -> "catching up: block 0 of 9\n[INFO] catching up: block " + ++looks + " of 9]]",
                        () -> looks == 2))
                .isTrue();
        assertThat(said).containsExactly("catching up: block 1 of 9", "catching up: block 2 of 9");
    }

    @Test
    void itEndsWhenOnlyTheOthersAdvance() {
        assertThat(timeout.await(Duration.ZERO, () -> "catching up: block 3 of 10" + ++looks, () -> looks == 5))
                .isFalse();
        assertThat(said).containsExactly("catching up: block 3 of 101");
    }
}
