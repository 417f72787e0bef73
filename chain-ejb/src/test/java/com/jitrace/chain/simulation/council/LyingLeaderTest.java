package com.jitrace.chain.simulation.council;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A few lives of each lie; {@link CouncilIT} has a thousand. */
class LyingLeaderTest {
    static LongStream seeds() {
        return LongStream.range(0, 3L * Deceit.Kind.values().length);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLiarAloneIsPutOutAndAnHonestBatchIsFinalInTenSeconds(long seed) throws IOException {
        Tally tally = new Tally();
        new LyingLeaderLife(seed, tally).live();
        assertThat(tally.turnsAfterDeceitMax * Life.TURN_MILLIS).isBetween(1L, 10_000L);
    }
}
