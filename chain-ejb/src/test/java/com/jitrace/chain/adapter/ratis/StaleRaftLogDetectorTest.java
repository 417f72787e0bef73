package com.jitrace.chain.adapter.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StaleRaftLogDetectorTest {
    private static final long STILL = StaleRaftLogDetector.STILL_NANOS_MAX;
    private final StaleRaftLogDetector detector = new StaleRaftLogDetector();

    @Test
    void aLogIsStaleOnlyIfItStandsStillWhileBlocksBecomeFinal() {
        assertThat(detector.isStale(7, 10, 0)).isFalse();
        assertThat(detector.isStale(7, 11, 5 * STILL))
                .as("its last entry became final")
                .isFalse();
        assertThat(detector.isStale(7, 12, 6 * STILL)).isFalse();
        assertThat(detector.isStale(7, 99, 7 * STILL - 1)).isFalse();
        assertThat(detector.isStale(7, 99, 7 * STILL)).isTrue();
        assertThat(detector.isStale(8, 99, 8 * STILL)).isFalse();
    }

    @Test
    void anEmptyLogIsNeverStale() {
        assertThat(LongStream.range(0, 5)).noneMatch(step -> detector.isStale(-1, 10 * step, step * STILL));
    }
}
