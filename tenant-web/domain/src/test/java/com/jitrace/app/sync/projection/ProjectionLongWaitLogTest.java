package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProjectionLongWaitLogTest {
    private final ProjectionLongWaitLog log = new ProjectionLongWaitLog();

    @Test
    void aLongStepIsNamedWithItsPlaceTwiceAMinuteUntilItEnds() {
        long before = System.nanoTime();
        log.during("routing new blocks", () -> {
            long begun = System.nanoTime();
            assertThat(log.overdue(after(before, 4))).isEmpty();
            assertThat(log.overdue(after(begun, 5)))
                    .singleElement()
                    .asString()
                    .contains("routing new blocks", getClass().getName());
            assertThat(log.overdue(after(begun, 34))).isEmpty();
            assertThat(log.overdue(after(begun, 35))).hasSize(1);
        });
        assertThat(log.overdue(after(before, 1_000))).isEmpty();
    }

    private static long after(long nanos, int seconds) {
        return nanos + Duration.ofSeconds(seconds).toNanos();
    }
}
